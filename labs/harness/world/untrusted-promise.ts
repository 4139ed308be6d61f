/**
 * Calls `next` with the value of an untrusted promise. This uses `await` because a program can
 * override `then` and call our callback from deep recursion, overflowing the stack in the harness.
 */
export async function whenSettled(
  promise: Promise<unknown>,
  next: (value: unknown) => void,
): Promise<void> {
  next(await promise);
}
