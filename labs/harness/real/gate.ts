/** A side effect that is held back until `saveCount` of the node's saves are durable. */
type Effect = {
  readonly saveCount: number;
  readonly perform: () => void;
  readonly isExternallyVisible: boolean;
};

/**
 * Holds back a node's side effects, in program order, until the saves that precede them are
 * durable. The node keeps running meanwhile. Effects that are still waiting at a crash are lost.
 */
export class Gate {
  #durableCount: number;
  #waiting: Effect[] = [];
  #isRunning = true;

  constructor(saveCount: number) {
    this.#durableCount = saveCount;
  }

  /** Performs an externally visible effect once `saveCount` saves are durable. */
  runWhenDurable(saveCount: number, perform: () => void): void {
    this.#add({ saveCount, perform, isExternallyVisible: true });
  }

  /** Like `runWhenDurable`, but for tracing a disk event in order with the other effects. */
  traceWhenDurable(saveCount: number, perform: () => void): void {
    this.#add({ saveCount, perform, isExternallyVisible: false });
  }

  #add(effect: Effect): void {
    if (!this.#isRunning) return;
    if (this.mustWait(effect.saveCount)) this.#waiting.push(effect);
    else effect.perform();
  }

  /** Whether an effect that depends on `saveCount` saves would have to wait. */
  mustWait(saveCount: number): boolean {
    return this.#waiting.length > 0 || saveCount > this.#durableCount;
  }

  /** Whether an externally visible effect is waiting for a save. */
  get isBlocked(): boolean {
    return this.#waiting.some(({ isExternallyVisible }) => isExternallyVisible);
  }

  setDurable(saveCount: number): void {
    this.#durableCount = saveCount;
    const firstBlocked = this.#waiting.findIndex((effect) => effect.saveCount > saveCount);
    const ready = this.#waiting.splice(0, firstBlocked < 0 ? this.#waiting.length : firstBlocked);
    for (const { perform } of ready) if (this.#isRunning) perform();
  }

  /** Discards all waiting and future effects. Called when the node stops. */
  close(): void {
    this.#isRunning = false;
    this.#waiting = [];
  }
}
