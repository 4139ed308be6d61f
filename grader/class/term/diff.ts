/** Compares two sets of class grades, showing which scores changed and why. */
import type { JobResult } from '../job/grade-job.ts';

export type ComparedGrade = {
  readonly student: string;
  readonly column: string;
  readonly result: JobResult | undefined;
  /** The score after late penalties and adjustments. Defaults to the result's score. */
  readonly score?: number;
};

const scoreOf = (grade: ComparedGrade | undefined): number | undefined =>
  grade?.score ?? grade?.result?.score;

type ScenarioResult = JobResult['scenarios'][number];

export type ScoreChange = {
  readonly student: string;
  readonly column: string;
  readonly before: number | undefined;
  readonly after: number | undefined;
  /** One line per cause of the change, such as a scenario whose score differs. */
  readonly reasons: readonly string[];
};

const describeScenario = ({ verdict, rule }: ScenarioResult): string =>
  verdict === 'pass' ? 'passes' : rule === undefined ? verdict : `breaks ${rule}`;

function explainScenario(
  id: string,
  before: ScenarioResult | undefined,
  after: ScenarioResult | undefined,
): string[] {
  if (!before && after) return [`${id} is new: ${describeScenario(after)}, ${after.score} points`];
  if (before && !after) return [`${id} was removed: ${before.score} points`];
  if (!before || !after || before.score === after.score) return [];
  const was = describeScenario(before);
  const is = describeScenario(after);
  const change = was === is ? `still ${is}` : `${was} → ${is}`;
  return [`${id}: ${change}, ${before.score} → ${after.score} points`];
}

function explainChange(
  before: ComparedGrade | undefined,
  after: ComparedGrade | undefined,
): string[] {
  if (!before) return ['no grade in the old table'];
  if (!after) return ['no grade in the new table'];
  const [old = [], now = []] = [before, after].map(({ result }) => result?.scenarios ?? []);
  const find = (all: readonly ScenarioResult[], id: string) => all.find((one) => one.id === id);
  const ids = new Set([...old, ...now].map(({ id }) => id));
  const [was, is] = [before, after].map((one) =>
    Number(((scoreOf(one) ?? 0) - (one.result?.score ?? 0)).toFixed(2)),
  );
  return [
    ...[...ids].flatMap((id) => explainScenario(id, find(old, id), find(now, id))),
    ...(was === is ? [] : [`late penalty and adjustments: ${was} → ${is} points`]),
  ];
}

/** Lists the scores that differ, sorted by student and column. */
export function compareGrades(
  older: readonly ComparedGrade[],
  newer: readonly ComparedGrade[],
): ScoreChange[] {
  const name = ({ student, column }: ComparedGrade): string => JSON.stringify([student, column]);
  const before = new Map(older.map((line) => [name(line), line]));
  const after = new Map(newer.map((line) => [name(line), line]));
  return [...new Set([...before.keys(), ...after.keys()])].toSorted().flatMap((key) => {
    const [one, other] = [before.get(key), after.get(key)];
    const line = other ?? one;
    if (!line || scoreOf(one) === scoreOf(other)) return [];
    const { student, column } = line;
    const reasons = explainChange(one, other);
    return [{ student, column, before: scoreOf(one), after: scoreOf(other), reasons }];
  });
}

const formatScore = (score: number | undefined): string => String(score ?? '–');

/** Formats each change as "ada  lab1  85 → 82", followed by one line per reason. */
export function changeLines(changes: readonly ScoreChange[]): string[] {
  return changes.flatMap(({ student, column, before, after, reasons }) => [
    `${student}  ${column}  ${formatScore(before)} → ${formatScore(after)}`,
    ...reasons.map((reason) => `    ${reason}`),
  ]);
}
