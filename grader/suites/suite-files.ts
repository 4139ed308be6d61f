/** Lists a suite's files, defined as the files that the bundler reads in order to grade with it. */
import fs from 'node:fs';
import path from 'node:path';
import type { BuildFailure, BuildOptions, Plugin } from 'esbuild';
import { UsageError } from '../util/usage-error.ts';
import { runBundler } from '../engine/parent/bundle/run-bundler.ts';
import { ROOT } from '../course/paths.ts';
import { isCourseSource } from './course-imports.ts';
import type { CustomSuite } from './custom-suite.ts';

/** File contents, by path relative to the suite's folder. */
export type SuiteFiles = ReadonlyMap<string, Buffer>;

/** Excludes the course's files and packages from the bundle, since they're always available. */
const skipCourse: Plugin = {
  name: 'skip-course',
  setup({ onResolve, initialOptions }) {
    const manifest = fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8');
    const { dependencies } = JSON.parse(manifest) as { dependencies: object };
    initialOptions.external = ['vitest', ...Object.keys(dependencies)];
    onResolve({ filter: /^#/ }, ({ path: name }) => {
      const file = path.join(ROOT, name.replace('#course/', ''));
      const isAddedFile = name.startsWith('#course/') && !isCourseSource(file);
      return isAddedFile ? { path: file } : { external: true };
    });
  },
};

/** Reads the manifest, the rules, the listed scenarios that load, and everything they import. */
export async function readSuiteFiles(
  { folder, entries, rules }: CustomSuite,
  options: BuildOptions = {},
): Promise<SuiteFiles> {
  const custom = entries.filter(
    ({ isBuiltIn, loadError }) => !isBuiltIn && loadError === undefined,
  );
  const { metafile } = await runBundler(() => ({
    ...options,
    entryPoints: ['./lab.ts', ...custom.map(({ file }) => file), ...(rules ? [rules] : [])],
    absWorkingDir: folder,
    outdir: path.join(folder, 'unwritten'),
    bundle: true,
    format: 'esm',
    platform: 'node',
    plugins: [...(options.plugins ?? []), skipCourse],
    write: false,
    metafile: true,
    logLevel: 'silent',
  })).catch((error: Partial<BuildFailure>) => {
    const [first] = error.errors ?? [];
    throw first?.location ? new UsageError(`${first.location.file}: ${first.text}`) : error;
  });
  // esbuild appends import attributes to the name of a file that is imported in two ways.
  const files = Object.keys(metafile.inputs).map((name) => name.replace(/ with \{.*\}$/, ''));
  return new Map(files.toSorted().map((f) => [f, fs.readFileSync(path.resolve(folder, f))]));
}

/** Reads a suite that will run on another machine. @throws UsageError if it wouldn't load there */
export async function readPortableSuite(suite: CustomSuite): Promise<SuiteFiles> {
  const name = path.basename(suite.folder);
  const broken = suite.entries.find(({ loadError }) => loadError !== undefined);
  if (broken) throw new UsageError(`The suite ${name} does not load: ${broken.loadError}`);
  // Bundle as the other machine will: without symbolic links or the suite's tsconfig.json.
  const tsconfigRaw = { compilerOptions: { verbatimModuleSyntax: true } };
  const files = await readSuiteFiles(suite, { preserveSymlinks: true, tsconfigRaw });
  for (const file of files.keys()) {
    const prefix = `The suite ${name} imports ${file}`;
    if (file.split('/').includes('node_modules'))
      throw new UsageError(`${prefix}, but only the course's packages are installed with it.`);
    if (file.startsWith('../') || path.isAbsolute(file))
      throw new UsageError(`${prefix}, which is outside its folder. Move that file into it.`);
  }
  return files;
}
