/**
 * Rejects if Node runs out of work while `promise` is pending, which means that it can never
 * settle. Node would otherwise exit.
 */
export function rejectIfStuck<T>(promise: Promise<T>, createError: () => Error): Promise<T> {
  return new Promise((resolve, reject) => {
    // Node stays alive only if a listener gives it something to do.
    const giveUp = (): void => void setImmediate(() => reject(createError()));
    process.once('beforeExit', giveUp);
    promise.then(resolve, reject).finally(() => process.off('beforeExit', giveUp));
  });
}
