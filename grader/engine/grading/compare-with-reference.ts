import type { LabKit } from '../../kit/lab-kit.ts';
import type { Program } from '../programs/submission.ts';
import type { Grade, PartOnFallback } from './grade-result.ts';
import { findRule } from './order-failures.ts';
import { addReferenceFailure } from './reference-failure.ts';
import { runScenarios, type GradeSetup, type ScenarioOptions } from './run-scenarios.ts';
import type { DependencyContext, GradedScenario } from './score.ts';

/** Returns undefined if the scenario neither passed nor had a failing run. */
function summarize({ verdict, seeds, failure }: GradedScenario): DependencyContext['reference'] {
  if (verdict !== 'pass' && !failure?.trace) return undefined;
  const rule = failure?.violation?.rule;
  const asked = Math.max(seeds.asked, seeds.ran);
  return { asked, passed: seeds.passed, ...(rule !== undefined && { rule }) };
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
  const violatesLowerRule = (row: GradedScenario): boolean => findRule(row, kit)?.lab !== undefined;
  const ownFailures = (grade.fallbacks ?? []).flatMap(({ ownFailure }) => ownFailure ?? []);
  const failed = [...grade.rows, ...ownFailures.filter(violatesLowerRule)].filter(
    // Hangs aren't cached, so don't wait for one again.
    ({ failure }) => failure?.dependencies && failure.onReference?.verdict !== 'hung',
  );
  const reference = failed.length > 0 && (await submission.bundleOnReference?.());
  if (!reference) return grade;

  // Check an earlier lab's rule on its reference too, since this lab may be misusing it.
  const forScenario = (id: string): Program =>
    failed.some((row) => row.id === id && violatesLowerRule(row))
      ? { ...reference, studentLabs: grade.lab.lower }
      : reference;
  const onReference = { ...submission, forScenario, forPart: () => reference };
  // This may run during scoring, so it leaves the workers' progress reports alone.
  const workers = { onProgress: (): void => {} };
  const setup = { suite, submission: onReference, programFlags, workers, runner };
  const entries = suite.filter(({ id }) => failed.some((row) => row.id === id));
  const results = new Map<string, GradedScenario>();
  for await (const event of runScenarios(entries, setup, options))
    if (event.type === 'verdict') results.set(event.row.id, event.row);

  const addResult = (row: GradedScenario): GradedScenario => {
    const result = results.get(row.id);
    if (!row.failure?.dependencies || !result) return row;
    const summary = summarize(result);
    const dependencies = { ...row.failure.dependencies, ...(summary && { reference: summary }) };
    const compared = { ...row, failure: { ...row.failure, dependencies } };
    return addReferenceFailure(compared, result, {
      ...dependencies,
      flags: programFlags('solution'),
    });
  };
  const addCulprit = (fallback: PartOnFallback): PartOnFallback => {
    const { ownFailure } = fallback;
    const rule = ownFailure && findRule(ownFailure, kit);
    const isMisuse =
      ownFailure && results.get(ownFailure.id)?.failure?.violation?.rule === rule?.id;
    return isMisuse ? fallback : { ...fallback, culprit: rule?.lab };
  };
  const fallbacks = grade.fallbacks?.map(addCulprit);
  return { ...grade, rows: grade.rows.map(addResult), ...(fallbacks && { fallbacks }) };
}
