/** Finds the violation that the student should fix next, for commands such as `explain`. */
import { readNewestReport, type GradeReport } from './grade-reports.ts';
import type { Lab } from '../../kit/manifest.ts';

export type LabViolation = {
  readonly lab: Lab;
  readonly rule: string;
  readonly scenario: string;
  /** The step in which to fix the violation. */
  readonly step: string;
  /** The path of the saved failure. */
  readonly capsule?: string;
};

/** Returns the first violation in a report, optionally only for scenario `id`. */
export function findFirstViolation(
  { scenarios, failures }: Pick<GradeReport, 'scenarios' | 'failures'>,
  id?: string,
): Omit<LabViolation, 'lab'> | undefined {
  const listed = (failures ?? []).flatMap(({ scenario, step }) =>
    scenarios.filter((row) => row.id === scenario).map((row) => ({ ...row, step })),
  );
  // A report omits some failures in optional parts, but the student can ask for them by ID.
  const searchesAll = id !== undefined || failures === undefined;
  const others = searchesAll ? scenarios.map((row) => ({ ...row, step: row.steps[0] ?? '' })) : [];
  for (const { id: scenario, step, failure } of [...listed, ...others]) {
    const { rule, capsule } = failure ?? {};
    if (rule !== undefined && (id === undefined || id === scenario))
      return { rule, scenario, step, ...(capsule !== undefined && { capsule }) };
  }
  return undefined;
}

/** Returns the first violation in the latest report for these labs. */
export function findLatestViolation(labs: readonly Lab[], id?: string): LabViolation | undefined {
  const report = readNewestReport(labs);
  const lab = labs.find((other) => other.id === report?.lab);
  const violation = report && findFirstViolation(report, id);
  return lab && violation && { lab, ...violation };
}
