import { setTimeout as sleep } from 'node:timers/promises';

/** The pause after each write, as a multiple of the time that the write took. */
const PAUSE_FACTOR = 20;

/** The delays between retries. Virus scanners and backup tools lock files only briefly. */
const RETRY_PAUSES_MS = [100, 400, 1500];

/** Throttles writes to a file, to limit the fraction of time spent writing. */
export class ThrottledWriter {
  readonly #write: () => void;
  #nextAt = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(write: () => void) {
    this.#write = write;
  }

  /** Writes now, or schedules a write. Ignores errors, so a locked file doesn't stop the caller. */
  update(): void {
    const begun = performance.now();
    if (begun < this.#nextAt) {
      this.#timer ??= setTimeout(() => this.#catchUp(), this.#nextAt - begun).unref();
      return;
    }
    try {
      this.#write();
    } catch {
      // `flush` will retry later, and throw if the problem persists.
    }
    this.#nextAt = performance.now() + PAUSE_FACTOR * (performance.now() - begun);
  }

  #catchUp(): void {
    this.#timer = undefined;
    this.update();
  }

  /** Writes immediately, with retries. @throws the last error if every attempt fails */
  async flush(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const pause of RETRY_PAUSES_MS)
      try {
        return this.#write();
      } catch {
        await sleep(pause);
      }
    this.#write();
  }
}
