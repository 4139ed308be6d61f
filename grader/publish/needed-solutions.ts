/** Finds the private solutions that students' copies can't do without. */
import type { Lab } from '../labs/index.ts';
import { hasPlayFile } from '../programs/plays.ts';

/** Says why these published labs have to run the solution of `lab`, if they do. */
export function explainNeed(lab: Lab, published: readonly Lab[]): string | undefined {
  const dependent = published.find(({ lower }) => lower.some(({ id }) => id === lab.id));
  if (dependent) return `${dependent.id} builds on it`;
  return published.includes(lab) && hasPlayFile(lab) ? 'its plays run it' : undefined;
}

export const describeNeed = ({ id }: Lab, reason: string): string =>
  `The solution of ${id} is included, because ${reason}. ` +
  'It is minified, but a student can copy it.';
