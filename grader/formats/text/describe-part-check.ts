import type { Lab, Part } from '../../kit/manifest.ts';
import { joinNames } from '../../kit/values.ts';

/** Names parts on the command line, as `lab1b` or `lab1a+lab1b`, or as `lab1` if they are all. */
function nameSum(lab: Lab, parts: readonly Part[]): string {
  const isWholeLab =
    parts.length > 1 && lab.parts.every((part) => part.challenge || parts.includes(part));
  return isWholeLab ? lab.id : parts.map(({ id }) => lab.id + id.toLowerCase()).join('+');
}

/** Asks the student to grade parts whose steps passed with earlier code. Returns two lines. */
export function describePartCheck(lab: Lab, ...parts: readonly Part[]): string[] {
  const names = joinNames(parts.map(({ id }) => id));
  const subject = parts.length > 1 ? `parts ${names}` : `all of part ${names}`;
  return [
    `Next: check ${subject}, since a later edit can break an earlier step.`,
    `To grade ${parts.length > 1 ? 'them' : 'it'}: npm run grade ${nameSum(lab, parts)}`,
  ];
}
