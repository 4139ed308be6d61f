import type { Lab } from '../../../kit/manifest.ts';
import { quoteForShell } from '../../../util/quote-for-shell.ts';
import { BUNDLING_MODES } from '../bundle/bundling-modes.ts';
import { displayPath, solutionEntry } from '../../../course/paths.ts';
import type { DependencySource } from './base-names.ts';

/** Returns the command-line flags that select a program, for commands that a report suggests. */
export const programFlags = (
  lab: Lab,
  entry: string | undefined,
  dependencySource?: DependencySource,
): string[] => [
  ...(entry === undefined ? [] : [entryFlag(lab, entry)]),
  ...(BUNDLING_MODES.has(entry ?? '') ? ['--like-node'] : []),
  ...(dependencySource === undefined ? [] : [`--base ${quoteForShell(dependencySource)}`]),
];

export const suiteFlag = (folder: string): string =>
  `--suites ${quoteForShell(displayPath(folder) || '.')}`;

const entryFlag = (lab: Lab, entry: string): string =>
  entry === solutionEntry(lab) ? '--solution' : `--entry ${quoteForShell(displayPath(entry))}`;
