import { GRADES_FOLDER } from '../../course/paths.ts';
import { describeWriteError, isWriteError } from '../../util/write-errors.ts';

/** Says why `.grades/` can't be written, or returns undefined for any other error. */
export function explainWriteFailure(error: unknown): string | undefined {
  if (!isWriteError(error)) return undefined;
  const why = describeWriteError(error);
  if (error.path?.startsWith(GRADES_FOLDER)) return `Can't write in .grades: ${why}.`;
  // A disk that fills up in the middle of a file gives an error without a path.
  return error.syscall === 'write' ? `Can't write a file: ${why}.` : undefined;
}
