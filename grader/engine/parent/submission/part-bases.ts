/** Makes later runs of a part use the base (the earlier labs' code) that it was scored on. */
import { findPartOfScenario, type Lab } from '../../../kit/manifest.ts';
import type { DependencySource } from './base-names.ts';
import type { Program, Submission } from './submission.ts';

/** The bases of the parts that were scored on a fallback, by part ID. */
export type PartBases = Readonly<Record<string, DependencySource>>;

export const listPartBases = (
  rows: readonly { readonly part: string; readonly base?: DependencySource }[],
): PartBases => Object.fromEntries(rows.flatMap(({ part, base }) => (base ? [[part, base]] : [])));

/** Returns a submission that runs the given parts on these programs, and has no fallbacks. */
export function fixPrograms(
  lab: Lab,
  { bundleFallbacks: _, ...submission }: Submission,
  programs: ReadonlyMap<string, Program>,
): Submission {
  return {
    ...submission,
    forPart: (id) => programs.get(id) ?? submission.forPart(id),
    forScenario: (id) =>
      programs.get(findPartOfScenario(lab, id)?.id ?? '') ?? submission.forScenario(id),
  };
}

export async function fixBases(
  lab: Lab,
  submission: Submission,
  bases: PartBases,
): Promise<Submission> {
  const programs = new Map<string, Program>();
  for (const [part, base] of Object.entries(bases)) {
    const program = (await submission.bundleFallbacks?.(part))?.find((one) => one.base === base);
    if (program) programs.set(part, program);
  }
  return fixPrograms(lab, submission, programs);
}
