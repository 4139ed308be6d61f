import type { Lab, Part } from '../../kit/manifest.ts';

/** Asks the student to grade a part whose steps have passed one at a time. Returns two lines. */
export const describePartCheck = (lab: Lab, { id }: Part): string[] => [
  `Next: check all of part ${id}, since a later edit can break an earlier step.`,
  `To grade it: npm run grade ${lab.id}${id.toLowerCase()}`,
];
