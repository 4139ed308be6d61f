/** Trims some large packages to the files that we use, which saves about 25 MB per workspace. */
import fs from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { packageFolder } from '../../course/paths.ts';
import type { Files } from './course-files.ts';

/** The packed course bundles these. npm installs their own dependencies as usual. */
export const TRIMMED_PACKAGES: readonly string[] = [
  'core-js',
  'markdown-it',
  'read-excel-file',
  'ses',
];

const KEPT_FIELDS = new Set(['name', 'version', 'license', 'type', 'exports', 'dependencies']);
const KEPT_FILES = /^(LICENSE|types\.d\.ts$)/;

/** Lists the modules of a package that the course's code imports, such as `core-js/modules/…`. */
function listImports(course: Files, name: string): string[] {
  const pattern = new RegExp(`(?<=(import|from)[ (]?['"])${name}(/[\\w./-]+)?(?=['"])`, 'g');
  return [...course]
    .filter(([file]) => /\.m?[jt]s$/.test(file))
    .flatMap(([, code]) => code.toString().match(pattern) ?? []);
}

/** Lists the package's own files that these imports load, directly or not. */
async function listLoadedFiles(folder: string, imports: readonly string[]): Promise<string[]> {
  const { metafile } = await build({
    stdin: { contents: imports.map((one) => `import '${one}';`).join('\n'), resolveDir: folder },
    absWorkingDir: folder,
    bundle: true,
    platform: 'node',
    ignoreAnnotations: true,
    write: false,
    metafile: true,
    logLevel: 'silent',
  });
  return Object.keys(metafile.inputs).filter((file) => !/^(<stdin>|\.\.\/)/.test(file));
}

async function trimPackage(course: Files, name: string): Promise<Files> {
  const folder = packageFolder(name);
  const loaded = await listLoadedFiles(folder, listImports(course, name));
  const kept = fs.readdirSync(folder).filter((file) => KEPT_FILES.test(file));
  const read = (file: string): Buffer => fs.readFileSync(path.join(folder, file));
  const files: Files = new Map();
  for (const file of [...loaded, ...kept]) files.set(`node_modules/${name}/${file}`, read(file));
  const fields = Object.entries(JSON.parse(String(read('package.json'))) as object);
  const manifest = Object.fromEntries(fields.filter(([field]) => KEPT_FIELDS.has(field)));
  return files.set(`node_modules/${name}/package.json`, Buffer.from(JSON.stringify(manifest)));
}

/** Returns the files that the course needs of each package, laid out as bundled dependencies. */
export async function trimPackages(course: Files): Promise<Files> {
  const packages = await Promise.all(TRIMMED_PACKAGES.map((name) => trimPackage(course, name)));
  return new Map(packages.flatMap((files) => [...files]));
}
