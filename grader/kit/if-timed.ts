/** Lets a rule's message leave out its times on the board, where they are artificial. */

let isTimed = true;

/** Returns a phrase that mentions a time, or `otherwise` if times mean nothing in this run. */
export const ifTimed = (phrase: string, otherwise = ''): string => (isTimed ? phrase : otherwise);

/** Runs `check`, which must be synchronous, with times left out of messages. */
export function withoutTimes(check: () => void): void {
  isTimed = false;
  try {
    check();
  } finally {
    isTimed = true;
  }
}
