import { expect, onTestFinished, test, vi } from 'vitest';
import * as records from '../../../practice/saved/record-file.ts';
import { readScenarioRecord, recordScenarios } from '../../../practice/saved/scenario-record.ts';
import { findLab } from '../../../labs/run-scenario.ts';

test('half points are read back as they were recorded', () => {
  const lines: string[] = [];
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(records, 'addToRecord').mockImplementation((_, added) => void lines.push(...added));
  vi.spyOn(records, 'readRecord').mockImplementation(() => lines);
  const rows = [
    { id: '3a-one', verdict: 'pass', score: 0.5, points: 0.5 },
    { id: '3a-two', verdict: 'fail', score: 0, points: 1.5 },
  ];
  recordScenarios(findLab('lab3'), rows);
  expect([...readScenarioRecord(findLab('lab3')).values()]).toEqual(rows);
});
