import path from 'node:path';
import vm from 'node:vm';
import type { Plugin } from 'esbuild';
import { ROOT } from '../../course/paths.ts';
import { SUBMISSION_FILE } from '../../engine/language/evaluate.ts';
import { StackMapper } from '../../engine/parent/bundle/stack-mapper.ts';
import type { Lab } from '../../kit/manifest.ts';
import { hasPlayFile, type PlayFile } from '../../programs/plays.ts';
import { UsageError } from '../../util/usage-error.ts';
import { bundleEntries } from './bundle-entries.ts';

/** Resolves `#kit` to a browser-safe subset, because the full kit loads programs from disk. */
export const useBrowserKit: Plugin = {
  name: 'kit of the page',
  setup({ onResolve }) {
    onResolve({ filter: /^#kit$/ }, () => ({ path: path.join(ROOT, 'grader/kit/plays.ts') }));
  },
};

/**
 * Loads a lab's plays as they are now. An import would keep the first version, or its error.
 * @throws esbuild's error if they don't build, or UsageError if they throw
 */
export async function evaluatePlays(lab: Lab): Promise<PlayFile> {
  if (!hasPlayFile(lab)) return { plays: [] };
  const folder = `labs/${lab.folder}/`;
  const { play = '', 'play.js.map': map = '' } = await bundleEntries(
    { play: `export * from './${folder}play.ts';` },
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
    const evaluate = vm.compileFunction(`${play}\nreturn exported;`, [], options);
    return { plays: [], ...(evaluate() as Partial<PlayFile>) };
  } catch (error) {
    const frames = new StackMapper(map).mapStack((error as Error | undefined)?.stack ?? '');
    const place = frames.find(({ file }) => file.startsWith(folder));
    const where = place ? `${place.file}:${place.line}` : `${folder}play.ts`;
    throw new UsageError(`${where}: ${String(error)}`);
  }
}
