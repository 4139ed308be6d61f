import { deferred, type Deferred } from '#harness';

/** A condition variable: loops wait on `nextRing`, and `ring` wakes them all. */
export class Bell {
  #next: Deferred<void> = deferred();

  nextRing(): Promise<void> {
    return this.#next.promise;
  }

  ring(): void {
    const { resolve } = this.#next;
    this.#next = deferred();
    resolve();
  }
}
