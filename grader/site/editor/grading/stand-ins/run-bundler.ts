/** The bundler of a page: the small one, and esbuild wherever that has a doubt. */
import type { BuildOptions } from 'esbuild';
import { GraderFault } from '../../../../engine/faults/grader-fault.ts';
import { buildSmall, type BuiltProgram } from '../bundler/build-small.ts';

export class BundlerOverloadError extends Error {}

type FullBundler = { build(options: BuildOptions): Promise<BuiltProgram> };

let fetchScript: () => Promise<string | undefined> = () => Promise.resolve(undefined);
let full: Promise<FullBundler> | undefined;

/** @param fetch gets the text of the script that `start-esbuild.ts` has become */
export function provideFullBundler(fetch: typeof fetchScript): void {
  fetchScript = fetch;
}

async function startFullBundler(): Promise<FullBundler> {
  const script = await fetchScript();
  if (script === undefined)
    throw new GraderFault(
      'Not graded: this program needs the full bundler, which could not be loaded. Check your ' +
        'connection and try again.',
    );
  // oxlint-disable-next-line no-implied-eval, no-new-func -- the script comes as a text
  const load = new Function(`${script}\nreturn fullBundler;`) as () => {
    startEsbuild(): Promise<FullBundler>;
  };
  return load().startEsbuild();
}

/** Which steps a student's lower lab lacks is read from the text that esbuild makes of it. */
function hasOwnLowerLab({ metafile }: BuiltProgram): boolean {
  const folders = Object.keys(metafile.inputs).flatMap((file) => /^labs\/[^/]+/.exec(file) ?? []);
  return new Set(folders).size > 1;
}

/** @param options is called for each try @throws what esbuild says of the input, or GraderFault */
export async function runBundler(options: () => BuildOptions): Promise<BuiltProgram> {
  const small = await buildSmall(options()).catch(() => undefined);
  if (small && !hasOwnLowerLab(small)) return small;
  full ??= startFullBundler().catch((error: unknown) => {
    full = undefined;
    throw error;
  });
  return (await full).build(options());
}
