/** Reads and writes the file of a saved failure. */
import path from 'node:path';
import { readCourseVersion } from '../../course/course-release.ts';
import { toCurrentRuleId } from './renamed-rules.ts';
import { parseStoredJson, readStoredText, StoredFileError } from './stored-file.ts';
import { SEED_FORMAT_VERSION } from '../../engine/protocol/seeds.ts';
import type { Lab } from '../../kit/manifest.ts';
import {
  SAVED_FAILURE_VERSION,
  FileSchema,
  type SavedFailure,
} from '../../engine/parent/score/saved-failure.ts';

/** Lists the seed's cases, unless shrinking may have removed the faults that they name. */
export const listSavedCases = (saved: SavedFailure): readonly string[] =>
  saved.isUnshrunk || saved.isWholeRun ? (saved.cases ?? []) : [];

/** A saved failure can't be replayed. The message says why, and what to do. */
export class SavedFailureError extends Error {}

const GRADE_AGAIN = 'Grade again: if the scenario fails, its failure is saved again.';

/** Parses a saved failure, using `labs` to update renamed rule IDs. @throws StoredFileError */
export function parseStoredFailure(text: string, labs: readonly Lab[]): SavedFailure {
  const savedFailure = parseStoredJson(text, {
    what: 'a saved failure',
    version: SAVED_FAILURE_VERSION,
    schema: FileSchema,
    matches: ({ format }) => format === 'partial-failure/capsule',
  });
  const { course, lab, rule, rules } = savedFailure;
  if (course !== SEED_FORMAT_VERSION)
    throw new StoredFileError(
      `is from version ${course} of the course, but this is version ${SEED_FORMAT_VERSION}.`,
      Number(course) > Number(SEED_FORMAT_VERSION),
    );
  const toCurrentId = (id: string): string => toCurrentRuleId(labs, lab, id);
  return { ...savedFailure, rule: toCurrentId(rule), rules: rules.map(toCurrentId) };
}

/** Calls `read`, and turns a problem with the file into a message for the student. */
function withReadableErrors(name: string, read: () => SavedFailure): SavedFailure {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof StoredFileError)) throw error;
    const advice = error.isNewer ? '' : ` ${GRADE_AGAIN}`;
    throw new SavedFailureError(`${name} ${error.message}${advice}`);
  }
}

/** Parses a saved failure, using `name` in error messages. @throws SavedFailureError */
export const parseSavedFailure = (text: string, name: string, labs: readonly Lab[]): SavedFailure =>
  withReadableErrors(name, () => parseStoredFailure(text, labs));

/** Reads a saved failure from a file. @throws SavedFailureError */
export const readSavedFailure = (file: string, labs: readonly Lab[]): SavedFailure =>
  withReadableErrors(path.basename(file), () => parseStoredFailure(readStoredText(file), labs));

export const serializeSavedFailure = (savedFailure: SavedFailure): unknown => ({
  format: 'partial-failure/capsule',
  version: SAVED_FAILURE_VERSION,
  course: SEED_FORMAT_VERSION,
  ...savedFailure,
  release: readCourseVersion(),
});
