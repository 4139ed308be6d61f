import { setTimeout as sleep } from 'node:timers/promises';

/** After each write, so many times as long is left to other work. */
const PAUSE_FACTOR = 20;

/** A virus scanner or a backup lets go of a file within moments. */
const RETRY_PAUSES_MS = [100, 400, 1500];

/** Keeps a file up to date, at a cost that does not grow with the number of changes. */
export class PacedWriter {
  readonly #write: () => void;
  #nextAt = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(write: () => void) {
    this.#write = write;
  }

  /** Writes now or soon. A file that is locked meanwhile does not stop the caller's work. */
  update(): void {
    const begun = performance.now();
    if (begun < this.#nextAt) {
      this.#timer ??= setTimeout(() => this.#catchUp(), this.#nextAt - begun).unref();
      return;
    }
    try {
      this.#write();
    } catch {
      // The last write tries again, and says what is wrong.
    }
    this.#nextAt = performance.now() + PAUSE_FACTOR * (performance.now() - begun);
  }

  #catchUp(): void {
    this.#timer = undefined;
    this.update();
  }

  /** Writes now. @throws what the last try throws */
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
