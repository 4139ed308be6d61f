/** Records the latest result of each scenario across grading runs. */
import { createLabRecord } from './lab-record.ts';
import type { Lab } from '../../kit/manifest.ts';
import type { LatestResult } from '../progress/lab-history.ts';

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
