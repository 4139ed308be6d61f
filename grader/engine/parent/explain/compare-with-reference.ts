import type { LabKit } from '../../../kit/lab-kit.ts';
import type { Program } from '../submission/submission.ts';
import type { Grade, PartOnFallback } from '../score/grade-result.ts';
import { findRule } from './order-failures.ts';
import { addReferenceFailure } from '../score/reference-failure.ts';
import { runScenarios, type GradeSetup, type ScenarioOptions } from '../score/run-scenarios.ts';
import type { DependencyContext, GradedScenario } from '../score/score.ts';

/** Returns undefined if the scenario neither passed nor had a failing run. */
function summarize({ verdict, seeds, failure }: GradedScenario): DependencyContext['reference'] {
  if (verdict !== 'pass' && !failure?.trace) return undefined;
  const rule = failure?.violation?.rule;
  const asked = Math.max(seeds.asked, seeds.ran);
  return { asked, passed: seeds.passed, ...(rule !== undefined && { rule }) };
}

/** Rows from runs on the reference, by scenario ID. */
type ReferenceRows = ReadonlyMap<string, GradedScenario>;

const violatesLowerRule = (row: GradedScenario, kit: LabKit): boolean =>
  findRule(row, kit)?.lab !== undefined;

/** Lists the failures that may come from the student's earlier labs. */
function listFailuresToCompare({ rows, fallbacks = [] }: Grade, kit: LabKit): GradedScenario[] {
  const ownFailures = fallbacks
    .flatMap(({ ownFailure }) => ownFailure ?? [])
    .filter((row) => violatesLowerRule(row, kit));
  return [...rows, ...ownFailures].filter(
    // Hangs aren't cached, so don't wait for one again.
    ({ failure }) => failure?.dependencies && failure.onReference?.verdict !== 'hung',
  );
}

/** Adds to a failing row how its scenario did on the reference. */
function addReferenceResult(
  row: GradedScenario,
  referenceRows: ReferenceRows,
  programFlags: GradeSetup['programFlags'],
): GradedScenario {
  const result = referenceRows.get(row.id);
  if (!row.failure?.dependencies || !result) return row;

  const summary = summarize(result);
  const dependencies = { ...row.failure.dependencies, ...(summary && { reference: summary }) };
  const compared = { ...row, failure: { ...row.failure, dependencies } };
  return addReferenceFailure(compared, result, {
    ...dependencies,
    flags: programFlags('solution'),
  });
}

/** Blames the earlier lab whose rule was violated, unless its reference violates the rule too. */
function addCulprit(
  fallback: PartOnFallback,
  referenceRows: ReferenceRows,
  kit: LabKit,
): PartOnFallback {
  const { ownFailure } = fallback;
  const rule = ownFailure && findRule(ownFailure, kit);
  const isMisuse =
    ownFailure && referenceRows.get(ownFailure.id)?.failure?.violation?.rule === rule?.id;
  return isMisuse ? fallback : { ...fallback, culprit: rule?.lab };
}

/**
 * Adds to each failure on the student's earlier labs how its scenario does on the reference, so
 * that the report can say where to look. Scoring has usually cached those runs in `setup.runner`.
 */
export async function compareWithReference(
  grade: Grade,
  kit: LabKit,
  { suite, submission, programFlags, runner }: GradeSetup,
  options: ScenarioOptions,
): Promise<Grade> {
  const failed = listFailuresToCompare(grade, kit);
  const reference = failed.length > 0 && (await submission.bundleOnReference?.());
  if (!reference) return grade;

  // Check an earlier lab's rule on its reference too, since this lab may be misusing it.
  const forScenario = (id: string): Program =>
    failed.some((row) => row.id === id && violatesLowerRule(row, kit))
      ? { ...reference, studentLabs: grade.lab.lower }
      : reference;
  const onReference = { ...submission, forScenario, forPart: () => reference };
  // This may run during scoring, so it leaves the workers' progress reports alone.
  const workers = { onProgress: (): void => {} };
  const setup = { suite, submission: onReference, programFlags, workers, runner };

  const entries = suite.filter(({ id }) => failed.some((row) => row.id === id));
  const referenceRows = new Map<string, GradedScenario>();
  for await (const event of runScenarios(entries, setup, options))
    if (event.type === 'verdict') referenceRows.set(event.row.id, event.row);

  const fallbacks = grade.fallbacks?.map((fallback) => addCulprit(fallback, referenceRows, kit));
  const rows = grade.rows.map((row) => addReferenceResult(row, referenceRows, programFlags));
  return { ...grade, rows, ...(fallbacks && { fallbacks }) };
}
