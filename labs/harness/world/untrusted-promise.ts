/**
 * Calls `next` with the value of an untrusted promise. This uses `await` because a program can
 * override `then`, capture the harness's callback, and call it with almost no stack left.
 */
export async function whenSettled(
  promise: Promise<unknown>,
  next: (value: unknown) => void,
): Promise<void> {
  next(await promise);
}
