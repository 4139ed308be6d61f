/** A side effect that must wait until `saves` saves are durable. */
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
  #isOpen = true;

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
    if (!this.#isOpen) return;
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
    const kept = this.#waiting.findIndex((effect) => effect.saves > saves);
    const passing = this.#waiting.splice(0, kept < 0 ? this.#waiting.length : kept);
    for (const { perform } of passing) if (this.#isOpen) perform();
  }

  /** Discards all waiting and future effects. Called when the node stops. */
  close(): void {
    this.#isOpen = false;
    this.#waiting = [];
  }
}
