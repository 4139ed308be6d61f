import path from 'node:path';
import vm from 'node:vm';
import type { BuildFailure, Plugin } from 'esbuild';
import { ROOT } from '../../course/paths.ts';
import { SUBMISSION_FILE } from '../../engine/language/evaluate.ts';
import { quotePath } from '../../engine/parent/bundle/host-bundle.ts';
import { StackMapper } from '../../engine/parent/bundle/stack-mapper.ts';
import type { Lab } from '../../kit/manifest.ts';
import { readPlayTexts } from '../../programs/edited-plays.ts';
import { hasPlayFile, type PlayFile } from '../../programs/plays.ts';
import { escapeControlChars } from '../../util/escape-control-chars.ts';
import { toPosixPath } from '../../util/to-posix-path.ts';
import { bundleEntries, type Entries } from './bundle-entries.ts';
import { describeSourceFailure } from './describe-source-failure.ts';

/** Resolves `#kit` to a browser-safe subset, because the full kit loads programs from disk. */
export const useBrowserKit: Plugin = {
  name: 'kit of the page',
  setup({ onResolve }) {
    onResolve({ filter: /^#kit$/ }, () => ({ path: path.join(ROOT, 'grader/kit/plays.ts') }));
  },
};

/** The error in each file that can't be loaded, keyed by the file's path in the course. */
type Faults = ReadonlyMap<string, string>;

/**
 * Replaces each faulty file with a module that throws its error whenever an export is used, so that
 * a play still runs if only its neighbors need the file. The proxy is the exports' prototype, since
 * an import copies the properties but keeps the prototype.
 */
export const replaceFaultyFiles = (faults: Faults): Plugin => ({
  name: 'faulty files',
  setup({ onResolve, onLoad }) {
    if (faults.size === 0) return;
    onResolve({ filter: /^\./ }, ({ path: name, resolveDir }) => {
      const file = toPosixPath(path.relative(ROOT, path.resolve(resolveDir, name)));
      return faults.has(file) ? { path: file, namespace: 'faulty' } : undefined;
    });
    onLoad({ filter: /./, namespace: 'faulty' }, ({ path: file }) => ({
      contents: `const get = () => { throw new Error(${JSON.stringify(faults.get(file))}); };
        module.exports = { __proto__: new Proxy({}, { get }), __esModule: true };`,
    }));
  },
});

/** A lab's plays, and a script that imports them into the variable `play`. */
export type LoadedPlays = PlayFile & {
  readonly source: string;
  /** The files that a bundle of `source` must replace. */
  readonly faults: Faults;
  /** The error that made some plays unavailable, with its file and line. */
  readonly problem?: string | undefined;
};

type Fault = { readonly file: string; readonly problem: string };

/** Runs `source` on the files as they are now. An import would keep the first version. */
async function evaluate(lab: Lab, source: string, faults: Faults): Promise<PlayFile | Fault> {
  const folder = `labs/${lab.folder}/`;
  let bundle: Entries;
  try {
    bundle = await bundleEntries(
      { play: `${source}\nexport { play };` },
      {
        platform: 'browser',
        globalName: 'exported',
        minify: false,
        sourcemap: 'external',
        plugins: [useBrowserKit, replaceFaultyFiles(faults)],
      },
    );
  } catch (error) {
    const problem = describeSourceFailure(error);
    return { file: (error as BuildFailure).errors[0]?.location?.file ?? '', problem };
  }
  const { play = '', 'play.js.map': map = '' } = bundle;
  try {
    const options = { filename: SUBMISSION_FILE };
    const run = vm.compileFunction(`${play}\nreturn exported.play;`, [], options);
    const { plays = [], experiments = [] } = run() as Partial<PlayFile>;
    return { plays, experiments };
  } catch (error) {
    const frames = new StackMapper(map).mapStack((error as Error | undefined)?.stack ?? '');
    // The outermost frame is in the file that was being loaded, and the innermost at the error.
    const places = frames.filter(({ file }) => file.startsWith(folder));
    const where = places[0] ? `${places[0].file}:${places[0].line}` : `${folder}play.ts`;
    const file = places.at(-1)?.file ?? `${folder}play.ts`;
    return { file, problem: escapeControlChars(`${where}: ${String(error)}`) };
  }
}

/** Generates a substitute for a lab's `play.ts`, which has only the plays of these files. */
const importPlaysOf = (files: readonly string[]): string => `
  ${files.map((file, i) => `import * as file${i} from ${quotePath(`./${file}`)};`).join('\n')}
  const exported = [${files.map((_, i) => `file${i}`).join(', ')}].flatMap(Object.values).flat();
  const play = {
    plays: exported.filter((value) => value?.scenario),
    experiments: exported.filter((value) => value?.measure),
  };
`;

const NO_PLAYS: LoadedPlays = { plays: [], source: 'const play = {};', faults: new Map() };

/** Loads a lab's plays. After an error, it sets files aside one by one until the rest load. */
export async function evaluatePlays(lab: Lab): Promise<LoadedPlays> {
  if (!hasPlayFile(lab)) return NO_PLAYS;
  const files = [...readPlayTexts(lab).keys()].filter((file) => file.endsWith('.ts'));
  const faults = new Map<string, string>();
  let source = `import * as play from './labs/${lab.folder}/play.ts';`;
  let problem: string | undefined;
  for (;;) {
    const result = await evaluate(lab, source, faults);
    if ('plays' in result) return { ...result, source, faults, problem };
    problem ??= result.problem;
    if (faults.has(result.file)) return { ...NO_PLAYS, problem };
    faults.set(result.file, result.problem);
    source = importPlaysOf(files.filter((file) => !faults.has(file)));
  }
}
