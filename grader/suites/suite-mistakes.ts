/** Adds errors in a suite's own code to a grading report, for the suite's author. */
import { describeExceededLimit } from '../engine/parent/score/explanations.ts';
import type { Grade } from '../engine/parent/score/grade-result.ts';
import type { GradedScenario } from '../engine/parent/score/score.ts';
import { SUBMISSION_FILE } from '../engine/language/evaluate.ts';
import { displayPath } from '../course/paths.ts';
import { findSourceLine } from './find-source-line.ts';
import { visibilityOf } from '../engine/parent/score/hide-scenarios.ts';
import type { CustomSuite } from './custom-suite.ts';
import { listUncheckedRules } from './declared-mistakes.ts';
import { formatPlace } from './read-modules.ts';

/**
 * Blames the suite if the watchdog stopped a run in its code. That includes a listener that loops
 * after an `await`, which the watchdog can't tell from the program.
 */
function locateSuiteLoop(row: GradedScenario, folder: string): GradedScenario | undefined {
  const { exceeded, seed } = row.failure ?? {};
  if (!exceeded) return undefined;
  const isRule = row.verdict === 'broken' && Boolean(exceeded.checker?.rules.length);
  // A growing trace means that the suite's code was still returning, so it didn't cause the hang.
  if (!isRule && (exceeded.kind !== 'hung' || !exceeded.isTraceStalled)) return undefined;
  const [framesAboveProgram = ''] = exceeded.stack.split(`(${SUBMISSION_FILE}:`);
  const place = findSourceLine(framesAboveProgram, folder);
  if (!place) return undefined;
  const problem = isRule
    ? describeExceededLimit(exceeded, true)
    : 'this line of the suite was running when an event ' +
      `timed out after ${exceeded.limit / 1000} s. Is there an infinite loop?`;
  const text = `${displayPath(place.file)}:${place.line}: ${problem}`;
  return {
    ...row,
    verdict: 'broken',
    failure: { text, places: [], isSuiteError: true, ...(seed && { seed }) },
  };
}

/** If the suite's own code threw or looped, puts its file and line in the scenario's result. */
export function locateSuiteError(row: GradedScenario, { folder }: CustomSuite): GradedScenario {
  const { failure } = row;
  if (failure?.exceeded) return locateSuiteLoop(row, folder) ?? row;
  if (row.verdict !== 'broken' || failure?.text === undefined) return row;
  const place = findSourceLine(failure.trace?.run.stack ?? '', folder);
  if (!place) return row;
  const error = failure.text.replace(/^.*?scenarios\/[\w-]+\.ts: /, '');
  const text = `${displayPath(place.file)}:${place.line}: ${error}`;
  return { ...row, failure: { ...failure, text, places: [], isSuiteError: true } };
}

/** Says why a custom scenario didn't pass, starting with the file and line in the suite. */
export function describeSuiteFailure(
  folder: string,
  { id, verdict, failure }: GradedScenario,
): string {
  const text = failure?.violation?.text ?? failure?.text ?? verdict;
  if (failure?.isSuiteError) return text;
  const source = findSourceLine(failure?.trace?.run.stack ?? '', folder);
  // Some messages already start with the file's path, relative to the course.
  const message = text.replace(/^\S*scenarios\/\S+\.ts: (?=\S)/, '');
  if (message.startsWith('scenarios/') || message.startsWith('lab.ts')) return message;
  const place = source ? formatPlace(folder, source.file, source.line) : `scenarios/${id}.ts`;
  return `${place}: ${message}`;
}

/** Lists the warnings from the suite's own scenarios. Its author can't fix a built-in one. */
export function listScenarioWarnings(
  rows: readonly GradedScenario[],
  { entries }: CustomSuite,
): string[] {
  return rows
    .filter((row) => entries.some(({ id, isBuiltIn }) => id === row.id && !isBuiltIn))
    .flatMap(({ id, warnings = [] }) => warnings.map((text) => `${id}: ${text}`));
}

/** Adds a suite's warnings and errors to a grade, without leaking details of hidden scenarios. */
export function addSuiteMistakes(graded: Grade, suite: CustomSuite): Grade {
  const visibleRows = graded.rows.filter(({ id }) => visibilityOf(suite, id) !== 'nothing');
  const warnings = listScenarioWarnings(visibleRows, suite);
  const grade = { ...graded, remarks: [...(graded.remarks ?? []), ...warnings] };
  if (suite.entries.some(({ id }) => visibilityOf(suite, id) !== 'everything')) return grade;
  const rows = grade.rows.map((row) => locateSuiteError(row, suite));
  const broken = rows.filter(({ verdict }) => verdict === 'broken');
  const isSuiteError = (row: GradedScenario): boolean =>
    row.failure?.isSuiteError ??
    suite.entries.some((entry) => entry.id === row.id && entry.loadError);
  const blamesSuite = !grade.stopped && broken.length > 0 && broken.every(isSuiteError);
  return {
    ...grade,
    rows,
    parts: grade.parts.map((score) => ({
      ...score,
      rows: rows.filter(({ part }) => part === score.part.id),
    })),
    remarks: [...grade.remarks, ...listUncheckedRules(suite)],
    ...(blamesSuite && { notGraded: 'Not graded: the suite has an error, which is shown above.' }),
  };
}
