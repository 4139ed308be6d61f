/** Decides which solution files a puzzle may show without giving away later parts of the lab. */
import type { Lab, Part } from '../../kit/manifest.ts';

/** `partly`: later parts also change the file, so only the earlier parts' code is shown. */
export type Visibility = 'whole' | 'partly' | 'hidden';

const withoutChallenges = (parts: readonly Part[]): Part[] =>
  parts.filter(({ challenge }) => !challenge);

/** Returns `part` and the parts it builds on. Students must pass them all to see its puzzles. */
export const findPartsUpTo = ({ parts }: Lab, part: Part): Part[] => [
  ...(part.independent ? [] : withoutChallenges(parts.slice(0, parts.indexOf(part)))),
  part,
];

/** Returns the parts that a student still has to pass to see the puzzles for `part`. */
export const findPartsToPass = (lab: Lab, passed: readonly Part[], part: Part): Part[] =>
  findPartsUpTo(lab, part).filter((one) => !passed.includes(one));

export function chooseVisibility(lab: Lab, part: Part, file: string): Visibility {
  // The puzzles of an independent part contain no files from other parts.
  if (part.independent) return 'whole';
  const written = findPartsUpTo(lab, part);
  const all = lab.parts.filter(({ files }) => files.includes(file));
  const regular = withoutChallenges(all.length > 0 ? all : lab.parts);
  // Ignore challenges that share a file with regular parts: their code is in separate files.
  const owners = regular.length > 0 ? regular : all;
  if (owners.every((one) => written.includes(one))) return 'whole';
  return all.some((one) => written.includes(one)) ? 'partly' : 'hidden';
}
