/** Stores a `LabHistory` in the records of `.grades/`. The report holds its `rows`. */
import type { Lab } from '../../kit/manifest.ts';
import type { LabHistory } from '../progress/lab-history.ts';
import { readClaimRecord, saveClaims } from './claim-record.ts';
import {
  readFailureHashes,
  readPassHashes,
  recordFailureHashes,
  recordPassHashes,
} from './pass-record.ts';
import { readScenarioRecord, recordScenarios } from './scenario-record.ts';
import { readStarts, recordStarts } from './start-record.ts';
import { readStepRecord, saveStepStates } from './step-record.ts';
import { readStepResults, saveStepResults } from './step-result-record.ts';
import { recordTestsHash } from './tests-record.ts';

export function readLabHistory(lab: Lab): LabHistory {
  const record = readStepRecord(lab.id);
  const passes = readPassHashes(lab);
  return {
    rows: [],
    results: readScenarioRecord(lab),
    passes,
    record,
    ...readStepResults(lab, { record, passes }),
    stepFailures: readFailureHashes(lab),
    claims: readClaimRecord(lab),
    starts: readStarts(lab),
  };
}

const findNewEntries = <T>(before: ReadonlyMap<string, T>, after: ReadonlyMap<string, T>) =>
  new Map([...after].filter(([key, value]) => before.get(key) !== value));

/** Appends only what is new, so that it can't undo the results of a concurrent grading run. */
export function saveLabHistory(lab: Lab, before: LabHistory, after: LabHistory): void {
  const results = findNewEntries(before.results, after.results);
  recordScenarios(lab, [...results.values()]);
  recordTestsHash(lab, [...results.keys()]);
  recordPassHashes(lab, [...findNewEntries(before.passes, after.passes)]);
  recordFailureHashes(lab, [...findNewEntries(before.stepFailures, after.stepFailures)]);
  saveClaims(lab, findNewEntries(before.claims, after.claims));
  recordStarts(lab, findNewEntries(before.starts, after.starts));

  const steps = [...before.record.keys(), ...after.record.keys()];
  const changed = steps.filter((step) => before.record.get(step) !== after.record.get(step));
  saveStepStates(lab.id, new Map(changed.map((step) => [step, after.record.get(step)])));
  saveStepResults(lab, before, after);
}
