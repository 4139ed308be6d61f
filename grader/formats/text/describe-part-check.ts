import type { LabStatus } from '../../engine/parent/score/lab-status.ts';
import type { Lab, Part } from '../../kit/manifest.ts';
import { joinNames } from '../../kit/values.ts';

/** Lists the parts before `part` that have passed, but not since the student's last edit. */
export function listPartsAtRisk({ steps }: LabStatus, part: Part): Part[] {
  const atRisk = steps
    .filter(({ state }) => state === 'outdated')
    .map((step) => step.part)
    .filter(({ id, challenge, independent }) => id < part.id && !challenge && !independent);
  return [...new Set(atRisk)];
}

/** Lists the parts to grade at the end of a part, before the student goes on to the next one. */
export function listPartsToCheck(status: LabStatus): Part[] {
  const { steps, next, partToCheck } = status;
  const graded = steps.findLast(({ lastResult }) => lastResult === 'pass')?.part;
  const isFinished = steps.every(({ part, state }) => part !== graded || state === 'complete');
  const last = partToCheck ?? (isFinished && !next?.lastResult ? graded : undefined);
  const atRisk = last ? listPartsAtRisk(status, last) : [];
  // An earlier part's unfinished step comes before any check of that part.
  const isNextAtRisk = next !== undefined && atRisk.includes(next.part);
  return [...(isNextAtRisk ? [] : atRisk), ...(partToCheck ? [partToCheck] : [])];
}

/** Names parts on the command line, as `lab1b` or `lab1a+lab1b`, or as `lab1` if they are all. */
function nameSum(lab: Lab, parts: readonly Part[]): string {
  const isWholeLab =
    parts.length > 1 && lab.parts.every((part) => part.challenge || parts.includes(part));
  return isWholeLab ? lab.id : parts.map(({ id }) => lab.id + id.toLowerCase()).join('+');
}

/** Asks the student to grade parts whose steps passed with earlier code. Returns two lines. */
export function describePartCheck(lab: Lab, parts: readonly Part[]): string[] {
  const names = joinNames(parts.map(({ id }) => id));
  const subject = parts.length > 1 ? `parts ${names}` : `all of part ${names}`;
  return [
    `Next: check ${subject}, since a later edit can break an earlier step.`,
    `To grade ${parts.length > 1 ? 'them' : 'it'}: npm run grade ${nameSum(lab, parts)}`,
  ];
}
