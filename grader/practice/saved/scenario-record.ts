/** Records the latest result of each scenario across grading runs. */
import type { GradedScenario } from '../../engine/parent/score/score.ts';
import { createLabRecord } from './lab-record.ts';
import type { Lab, Part } from '../../kit/manifest.ts';

export type LatestResult = Pick<GradedScenario, 'id' | 'score' | 'points'> & {
  readonly verdict: string;
};
export type ScenarioRecord = ReadonlyMap<string, LatestResult>;

/** Each change appends `LAB SCENARIO VERDICT SCORE MAX_POINTS`, as in `lab1 1b-ghost fail 0 5`. */
const RECORD = createLabRecord('scenarios.txt', /^(\S+) (\S+) (\S+(?: \d+(?:\.\d+)?){2})\s*$/);

export const readScenarioRecord = (lab: Lab): ScenarioRecord =>
  new Map(
    [...RECORD.read(lab.id)].map(([id, value]) => {
      const [verdict = '', score, points] = value.split(' ');
      return [id, { id, verdict, score: Number(score), points: Number(points) }];
    }),
  );

export const recordScenarios = (lab: Lab, rows: readonly LatestResult[]): void =>
  RECORD.save(
    lab.id,
    rows.map((row) => [row.id, `${row.verdict} ${row.score} ${row.points}`]),
  );

/**
 * Returns a part's points, based on the latest result of each of its scenarios.
 * @param best the part's best score, which is all that earlier course versions recorded
 */
export function countLatestPoints(part: Part, record: ScenarioRecord, best: number): number {
  const saved = part.scenarios.flatMap((id) => record.get(id) ?? []);
  const won = saved.reduce((sum, { score }) => sum + score, 0);
  const lost = saved.reduce((sum, { score, points }) => sum + points - score, 0);
  // The scenarios' point values may have changed since they were recorded.
  if (saved.length === part.scenarios.length && lost === 0) return part.points;
  return Math.max(0, Math.min(Math.max(won, best), part.points - lost));
}
