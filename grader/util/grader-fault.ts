import { UsageError } from './usage-error.ts';

/**
 * An anticipated failure of the grader or the machine. The submission isn't at fault, and a retry
 * may succeed. The CLI prints the message and exits with code 2.
 */
export class GraderFault extends UsageError {}

/** The maximum number of attempts after a grader failure, each in a fresh process. */
export const MAX_TRIES = 3;

/** Error codes that indicate a problem with the machine rather than with the file being read. */
export const MACHINE_ERRORS =
  /\b(EMFILE|ENFILE|EIO|ENOMEM|ENOSPC|EDQUOT|EAGAIN|ESTALE|ETIMEDOUT)\b/;
