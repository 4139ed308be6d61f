/**
 * The promise of a call to fast-check's `assert`. Without an `await`, nobody would learn that the
 * property is false, so whoever ends the test calls `throwIfIgnored`.
 */
export class WatchedProperty extends Promise<void> {
  /** Its error has the stack of the call. */
  readonly #call = new Error();
  #state: 'running' | 'passed' | 'failed' = 'running';
  #isAwaited = false;

  /** `then` returns ordinary promises. */
  static override readonly [Symbol.species] = Promise;

  constructor(asserting: Promise<void>) {
    super((resolve) => resolve(asserting));
    void super.then(
      () => (this.#state = 'passed'),
      (error: unknown) => {
        this.#state = 'failed';
        this.#call.cause = error;
      },
    );
  }

  // oxlint-disable-next-line unicorn/no-thenable -- `await` calls this on a subclass of Promise
  override then<Value = void, Fallback = never>(
    onPass?: ((nothing: void) => Value | PromiseLike<Value>) | null,
    onFailure?: ((error: unknown) => Fallback | PromiseLike<Fallback>) | null,
  ): Promise<Value | Fallback> {
    this.#isAwaited = true;
    return super.then(onPass, onFailure);
  }

  /** @throws if the property is still running, or has failed without being awaited */
  throwIfIgnored(): void {
    if (this.#state === 'passed' || (this.#state === 'failed' && this.#isAwaited)) return;
    const outcome = this.#state === 'failed' ? 'is false' : 'was still running at the end';
    const message = `fc.assert() needs an await, and its property ${outcome}.`;
    const error = new Error(message, { cause: this.#call.cause });
    error.stack = this.#call.stack?.replace(/.*/, String(error)) ?? '';
    throw error;
  }
}
