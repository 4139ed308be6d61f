/** Waits until the node's first `saves` saves are durable. `isOutward`: externally visible. */
type Effect = {
  readonly saves: number;
  readonly perform: () => void;
  readonly isOutward: boolean;
};

/**
 * Holds back a node's side effects, in program order, until the saves that precede them are
 * durable. The node keeps running meanwhile. Effects that are still waiting at a crash are lost.
 */
export class Gate {
  #durable: number;
  #waiting: Effect[] = [];
  #isRunning = true;

  constructor(saves: number) {
    this.#durable = saves;
  }

  /** Performs an externally visible effect once `saves` saves are durable. */
  pass(saves: number, perform: () => void): void {
    this.#add({ saves, perform, isOutward: true });
  }

  /** Like `pass`, but for recording a disk event in order with the other effects. */
  record(saves: number, perform: () => void): void {
    this.#add({ saves, perform, isOutward: false });
  }

  #add(effect: Effect): void {
    if (!this.#isRunning) return;
    if (this.mustWait(effect.saves)) this.#waiting.push(effect);
    else effect.perform();
  }

  /** Whether an effect that depends on `saves` saves would have to wait. */
  mustWait(saves: number): boolean {
    return this.#waiting.length > 0 || saves > this.#durable;
  }

  /** Whether an externally visible effect is waiting for a save. */
  get isBlocked(): boolean {
    return this.#waiting.some(({ isOutward }) => isOutward);
  }

  setDurable(saves: number): void {
    this.#durable = saves;
    const firstBlocked = this.#waiting.findIndex((effect) => effect.saves > saves);
    const ready = this.#waiting.splice(0, firstBlocked < 0 ? this.#waiting.length : firstBlocked);
    for (const { perform } of ready) if (this.#isRunning) perform();
  }

  /** Discards all waiting and future effects. Called when the node stops. */
  close(): void {
    this.#isRunning = false;
    this.#waiting = [];
  }
}
