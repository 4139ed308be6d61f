import type { Grade } from '../../../engine/grade.ts';
import { isPassingVersion } from '../../../engine/grading/pass-history.ts';
import { readPassHashes, UNKNOWN_CODE } from '../../../engine/saved/pass-record.ts';
import { readStepRecord } from '../../../engine/saved/step-record.ts';
import { describeWriteError } from '../../../engine/saved/write-errors.ts';
import { readSuite } from '../../../engine/suites/suite.ts';
import { readProgramBytes, savePassingVersion } from '../reset/passing-versions.ts';
import type { GradeRequest } from './grade-request.ts';

/** Saves the graded code if it's a version to go back to. Returns a warning if that fails. */
type SaveVersion = (result: Grade, codeHash: string) => Promise<string[]>;

/**
 * Reads the student's code before it's graded, since they may start an experiment before grading
 * ends. Call the returned function after `trySavingReport`.
 */
export function prepareVersion({ options, suite }: GradeRequest): SaveVersion {
  const { lab } = options.target;
  const files = readProgramBytes(lab);
  const stepsBefore = readStepRecord(lab.id);
  return async (result, codeHash) => {
    const history = {
      suite: suite?.entries ?? (await readSuite(lab)),
      stepRecord: readStepRecord(lab.id),
      hashes: readPassHashes(lab),
      codeHash,
    };
    if (codeHash === UNKNOWN_CODE || !isPassingVersion(result, stepsBefore, history)) return [];
    try {
      savePassingVersion(lab, files);
      return [];
    } catch (error) {
      return [`A copy of your code could not be saved in .grades: ${describeWriteError(error)}.`];
    }
  };
}
