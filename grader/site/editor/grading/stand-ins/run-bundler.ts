/** Bundles programs in the browser. Tries the small bundler first, and falls back to esbuild. */
import type { BuildOptions } from 'esbuild';
import { GraderFault } from '../../../../util/grader-fault.ts';
import { buildSmall, type BuiltProgram } from '../bundler/build-small.ts';

export class BundlerOverloadError extends Error {}

type FullBundler = { build(options: BuildOptions): Promise<BuiltProgram> };

let fetchScript: () => Promise<string | undefined> = () => Promise.resolve(undefined);
let full: Promise<FullBundler> | undefined;

/** @param fetch loads the source of the script built from `start-esbuild.ts` */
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
  // oxlint-disable-next-line no-implied-eval, no-new-func -- the script arrives as a string
  const load = new Function(`${script}\nreturn fullBundler;`) as () => {
    startEsbuild(): Promise<FullBundler>;
  };
  return load().startEsbuild();
}

/**
 * Whether the bundle includes the student's own code for an earlier lab. Such bundles must be built
 * with esbuild, because the engine scans its output to find the earlier lab's unimplemented steps.
 */
function hasOwnLowerLab({ metafile }: BuiltProgram): boolean {
  const files = Object.keys(metafile.inputs);
  const folders = files.flatMap((file) => /(?<=^labs\/)[^/]+/.exec(file) ?? []);
  // A program that runs on the reference may still import that lab's given files.
  const own = folders.filter((folder) => !files.includes(`solutions/${folder}/index.ts`));
  return new Set(own).size > 1;
}

/**
 * @param options called once for each bundler that is tried
 * @throws esbuild's build error, or GraderFault if esbuild couldn't be loaded
 */
export async function runBundler(options: () => BuildOptions): Promise<BuiltProgram> {
  const small = await buildSmall(options()).catch(() => undefined);
  if (small && !hasOwnLowerLab(small)) return small;
  full ??= startFullBundler().catch((error: unknown) => {
    full = undefined;
    throw error;
  });
  return (await full).build(options());
}
