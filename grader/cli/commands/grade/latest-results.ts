import type { Grade } from '../../../engine/parent/grade.ts';
import type { StepProgress } from '../../../engine/parent/score/score.ts';
import { listStepsToRecord, listRowsToRecord } from '../../../practice/progress/history-updates.ts';
import { recordClaims } from '../../../practice/saved/claim-record.ts';
import { readScenarioRecord, recordScenarios } from '../../../practice/saved/scenario-record.ts';
import { recordTestsHash } from '../../../practice/saved/tests-record.ts';
import type { SuiteEntry } from '../../../engine/parent/scenarios/suite.ts';

/** Saves each scenario's latest result, and returns the step progress to record. */
export function recordLatestResults(
  result: Grade,
  suite: readonly SuiteEntry[],
  hasDefaultSeeds: boolean,
): StepProgress[] {
  const { lab, buildErrors, stopped } = result;
  if (buildErrors || stopped) return [];
  recordClaims(lab, result.rows);
  const before = readScenarioRecord(lab);
  const rows = listRowsToRecord(result, (id) => before.get(id)?.verdict, hasDefaultSeeds);
  recordScenarios(lab, rows);
  recordTestsHash(
    lab,
    rows.map(({ id }) => id),
  );
  const latest = readScenarioRecord(lab);
  return listStepsToRecord(result, suite, (id) => latest.get(id)?.verdict);
}
