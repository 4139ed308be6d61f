/** Programs that are not held to the language of the labs. No file of a program can enter one. */
import type { BuildOptions, Plugin } from 'esbuild';
import type { LowerPrograms } from './program-folder.ts';

type Bundle = { readonly code: string; readonly inputs: readonly string[] };

/** Another way to bundle a program. What it returns runs in the same isolation as any other. */
export type Dialect = {
  /** @param supplying the plugins for given files and skeletons */
  chooseOptions(supplying: readonly Plugin[], lower: LowerPrograms): BuildOptions;
  finish(bundle: Bundle): { readonly code: string; readonly supplied: readonly string[] };
};

/** By the path of the program's `index.ts`. */
export const DIALECTS = new Map<string, Dialect>();
