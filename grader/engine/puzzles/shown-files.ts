/** Decides which solution files a puzzle (a find-the-bug exercise) may show without spoilers. */
import type { Lab, Part } from '../../kit/manifest.ts';

/** `partly`: later parts also change the file, so only the earlier parts' code is shown. */
export type Visibility = 'whole' | 'partly' | 'hidden';

const withoutChallenges = (parts: readonly Part[]): Part[] =>
  parts.filter(({ challenge }) => !challenge);

/**
 * Returns `part` and the parts it builds on. Students must pass them all to see its puzzles. An
 * `independent` part builds on no other, and none builds on a challenge (an optional part).
 */
export const findPartsUpTo = ({ parts }: Lab, part: Part): Part[] => [
  ...(part.independent ? [] : withoutChallenges(parts.slice(0, parts.indexOf(part)))),
  part,
];

/** Returns the parts that a student still has to pass to see the puzzles for `part`. */
export const findPartsToPass = (lab: Lab, passed: readonly Part[], part: Part): Part[] =>
  findPartsUpTo(lab, part).filter((other) => !passed.includes(other));

export function chooseVisibility(lab: Lab, part: Part, file: string): Visibility {
  // The puzzles of an independent part contain no files from other parts.
  if (part.independent) return 'whole';
  const shownParts = findPartsUpTo(lab, part);
  const editors = lab.parts.filter(({ files }) => files.includes(file));
  const required = withoutChallenges(editors.length > 0 ? editors : lab.parts);
  // Ignore challenges that share a file with regular parts: their code is in separate files.
  const owners = required.length > 0 ? required : editors;
  if (owners.every((owner) => shownParts.includes(owner))) return 'whole';
  return editors.some((editor) => shownParts.includes(editor)) ? 'partly' : 'hidden';
}
