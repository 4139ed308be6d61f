/** Decides which solution files a puzzle (a find-the-bug exercise) may show without spoilers. */
import type { Lab, Part } from '../../kit/manifest.ts';

/** `partly`: later parts also change the file, so only the earlier parts' code is shown. */
export type Visibility = 'whole' | 'partly' | 'hidden';

const withoutChallenges = (parts: readonly Part[]): Part[] =>
  parts.filter(({ challenge }) => !challenge);

/**
 * Returns `part` and its prerequisites, all of which a student must pass to see the part's puzzles.
 * An `independent` part has no prerequisites. Challenges (optional parts) are never prerequisites.
 */
export const findPartsUpTo = ({ parts }: Lab, part: Part): Part[] => [
  ...(part.independent ? [] : withoutChallenges(parts.slice(0, parts.indexOf(part)))),
  part,
];

/** Returns the parts that a student still has to pass to see the puzzles for `part`. */
export const findPartsToPass = (lab: Lab, passed: readonly Part[], part: Part): Part[] =>
  findPartsUpTo(lab, part).filter((other) => !passed.includes(other));

export function chooseVisibility(lab: Lab, part: Part, file: string): Visibility {
  // There is nothing to hide: an independent part's puzzles omit the other parts' solutions.
  if (part.independent) return 'whole';
  const shownParts = findPartsUpTo(lab, part);
  const partsEditingFile = lab.parts.filter(({ files }) => files.includes(file));
  // Ignore challenges unless they're the only parts that edit this file. A challenge may list the
  // same file as a regular part, but the challenge's solution is stored in separate files.
  const regularParts = withoutChallenges(
    partsEditingFile.length > 0 ? partsEditingFile : lab.parts,
  );
  const partsSolvedInFile = regularParts.length > 0 ? regularParts : partsEditingFile;
  if (partsSolvedInFile.every((other) => shownParts.includes(other))) return 'whole';
  return partsEditingFile.some((other) => shownParts.includes(other)) ? 'partly' : 'hidden';
}
