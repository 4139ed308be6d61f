/** Names a base: the code that is used for a lab's earlier labs. This also runs in a browser. */
import * as z from 'zod';
import type { Lab } from '../../../kit/manifest.ts';
import { joinNames } from '../../../kit/values.ts';

/**
 * The `--base` option, which selects the code to use for a lab's dependencies: the reference
 * solution, the student's own labs, or a program's path relative to the workspace. A value such as
 * `solution:lab4` selects the reference for that lab, and the student's code for the others.
 */
export const BaseSchema = z.union([
  z.literal(['solution', 'mine']),
  z.templateLiteral(['solution:', z.string()]),
  z.templateLiteral([z.string(), '.ts']),
]);
export type DependencySource = z.infer<typeof BaseSchema>;

/** Whether grading uses only this base. Otherwise it also tries the reference solutions. */
export const isFixedBase = (base: DependencySource | undefined): boolean =>
  base !== undefined && base !== 'mine';

/** Returns the `--base` that uses these labs of the student's, or undefined if that is all. */
export function nameBase(
  { lower }: Lab,
  studentLabs: readonly Lab[],
): DependencySource | undefined {
  const replaced = lower.filter((dep) => !studentLabs.includes(dep)).map(({ id }) => id);
  if (replaced.length === 0) return undefined;
  return studentLabs.length === 0 ? 'solution' : `solution:${replaced.join('+')}`;
}

/** Lists the IDs of the labs for which `base` selects the reference solution by name. */
export function listReferenceLabs({ lower }: Lab, base: string | undefined): string[] {
  if (base === 'solution') return lower.map(({ id }) => id);
  return base?.startsWith('solution:') ? base.slice('solution:'.length).split('+') : [];
}

export const formatLabNames = (ids: readonly string[]): string =>
  joinNames(ids.map((id) => `Lab ${id.slice(3)}`));
