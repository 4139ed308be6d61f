import path from 'node:path';
import vm from 'node:vm';
import type { Plugin } from 'esbuild';
import { ROOT } from '../../course/paths.ts';
import { SUBMISSION_FILE } from '../../engine/language/evaluate.ts';
import { quotePath } from '../../engine/parent/bundle/host-bundle.ts';
import { StackMapper } from '../../engine/parent/bundle/stack-mapper.ts';
import type { Lab } from '../../kit/manifest.ts';
import { readPlayTexts } from '../../programs/edited-plays.ts';
import { hasPlayFile, type PlayFile } from '../../programs/plays.ts';
import { UsageError } from '../../util/usage-error.ts';
import { bundleEntries } from './bundle-entries.ts';
import { describeSourceFailure } from './describe-source-failure.ts';

/** Resolves `#kit` to a browser-safe subset, because the full kit loads programs from disk. */
export const useBrowserKit: Plugin = {
  name: 'kit of the page',
  setup({ onResolve }) {
    onResolve({ filter: /^#kit$/ }, () => ({ path: path.join(ROOT, 'grader/kit/plays.ts') }));
  },
};

/** A lab's plays, and a script that imports them into the variable `play`. */
export type LoadedPlays = PlayFile & {
  readonly source: string;
  /** The error that made some plays unavailable, with its file and line. */
  readonly problem?: string;
};

/**
 * Runs `source` on the files as they are now. An import would keep the first version, or its error.
 * @throws esbuild's error if they don't build, or UsageError if they throw
 */
async function evaluate(lab: Lab, source: string): Promise<LoadedPlays> {
  const folder = `labs/${lab.folder}/`;
  const { play = '', 'play.js.map': map = '' } = await bundleEntries(
    { play: `${source}\nexport { play };` },
    {
      platform: 'browser',
      globalName: 'exported',
      minify: false,
      sourcemap: 'external',
      plugins: [useBrowserKit],
    },
  );
  try {
    const options = { filename: SUBMISSION_FILE };
    const run = vm.compileFunction(`${play}\nreturn exported.play;`, [], options);
    return { plays: [], ...(run() as Partial<PlayFile>), source };
  } catch (error) {
    const frames = new StackMapper(map).mapStack((error as Error | undefined)?.stack ?? '');
    const place = frames.find(({ file }) => file.startsWith(folder));
    const where = place ? `${place.file}:${place.line}` : `${folder}play.ts`;
    throw new UsageError(`${where}: ${String(error)}`);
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

/** Loads a lab's plays. After an error in a file, it leaves out those that need the file. */
export async function evaluatePlays(lab: Lab): Promise<LoadedPlays> {
  if (!hasPlayFile(lab)) return { plays: [], source: 'const play = {};' };
  try {
    return await evaluate(lab, `import * as play from './labs/${lab.folder}/play.ts';`);
  } catch (error) {
    const problem = describeSourceFailure(error);
    const files = [...readPlayTexts(lab).keys()].filter((file) => file.endsWith('.ts'));
    const results = await Promise.allSettled(
      files.map((file) => evaluate(lab, importPlaysOf([file]))),
    );
    const intact = files.filter((_, i) => results[i]?.status === 'fulfilled');
    return { ...(await evaluate(lab, importPlaysOf(intact))), problem };
  }
}
