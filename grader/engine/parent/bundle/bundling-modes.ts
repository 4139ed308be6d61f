/** A registry of alternative bundling modes, such as `--like-node`. Submissions can't add to it. */
import type { BuildOptions, Plugin } from 'esbuild';
import type { Dependencies } from './program-folder.ts';

type Bundle = { readonly code: string; readonly inputs: readonly string[] };

/** An alternative way to bundle a program. The result runs in the usual sandbox. */
export type BundlingMode = {
  /**
   * @param coursePlugins supply the course's own files, and starter code for missing student files
   * @param dependencies the programs for the labs that this lab depends on
   */
  chooseOptions(coursePlugins: readonly Plugin[], dependencies: Dependencies): BuildOptions;
  /** Returns the final code. `shims` lists the input files that imitate Node's APIs. */
  postProcess(bundle: Bundle): { readonly code: string; readonly shims: readonly string[] };
};

/** Keyed by the path of the program's `index.ts`. */
export const BUNDLING_MODES = new Map<string, BundlingMode>();
