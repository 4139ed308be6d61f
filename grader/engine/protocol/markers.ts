/** The markers that the parent and a host put into code and onto the alarm pipe. */

/** The variable that instrumented loops call. */
export const GUARD_NAME = '$loopGuard';

/** The suffix that marks instrumented code. The bundler never produces it. */
export const INSTRUMENTED_SUFFIX = `\nvoid ${GUARD_NAME};`;

/** These two are whitespace, so they can't corrupt an alarm's JSON. */
export const STALL_MARKER = '\t';

export const OUT_OF_MEMORY_MARKER = '\r';
