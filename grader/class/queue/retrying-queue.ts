import { setTimeout as sleep } from 'node:timers/promises';
import { startAwakeTimer, type AwakeTimer } from '../../util/awake-timer.ts';
import { UsageError } from '../../util/usage-error.ts';
import {
  describeQueueError,
  isConfigurationError,
  openQueue,
  RETRY_MS,
  type Queue,
  type QueueConnection,
} from './connect.ts';

/** Thrown when the queue has been unreachable for so long that we give up. */
export class QueueUnreachableError extends Error {}

export type RetryOptions = {
  /** The timeout for a single request. */
  readonly requestTimeoutMs?: number;
  /** How long to keep retrying while the queue is unreachable. */
  readonly maxOutageMs?: number;
  /** How long to wait for a result before saying that there is none. */
  readonly maxSilenceMs?: number;
  readonly say?: (sentence: string) => void;
};

/** A queue client that reconnects and retries after an error or a timeout. */
export class RetryingQueue {
  readonly #open: () => QueueConnection;
  readonly #requestTimeoutMs: number;
  readonly #maxOutageMs: number;
  readonly say: (sentence: string) => void;
  #connection: QueueConnection | undefined;

  constructor(url: string, course: string, options: RetryOptions) {
    this.#open = () => openQueue(url, course);
    this.#requestTimeoutMs = options.requestTimeoutMs ?? 15_000;
    this.#maxOutageMs = options.maxOutageMs ?? 45_000;
    this.say = options.say ?? ((sentence) => console.error(sentence));
  }

  /**
   * @param request may be retried, so it must be idempotent.
   * @throws QueueUnreachableError, or UsageError if the URL or the password is wrong
   */
  async ask<T>(request: (queue: Queue) => Promise<T>): Promise<T> {
    let isTooLate = false;
    let lost: AwakeTimer | undefined;
    try {
      for (;;) {
        const { answer, why } = await this.#askOnce(request);
        if (why === undefined) {
          if (lost) this.say('Reconnected to the queue.');
          return answer;
        }
        if (isTooLate) throw new QueueUnreachableError(`the queue cannot be reached: ${why}`);
        if (!lost) this.say(`Can't reach the queue: ${why}. Retrying …`);
        lost ??= startAwakeTimer(this.#maxOutageMs, () => (isTooLate = true));
        await sleep(RETRY_MS);
      }
    } finally {
      lost?.cancel();
    }
  }

  async #askOnce<T>(
    request: (queue: Queue) => Promise<T>,
  ): Promise<{ answer: T; why?: never } | { answer?: never; why: string }> {
    let timer: AwakeTimer | undefined;
    // Stop Node from exiting while we wait. The timeout's timer doesn't keep the event loop alive,
    // and the driver may have no open socket.
    const alive = setInterval(() => {}, this.#requestTimeoutMs);
    try {
      const { queue } = (this.#connection ??= this.#open());
      const late = new Promise<never>((_, reject) => {
        timer = startAwakeTimer(this.#requestTimeoutMs, () =>
          reject(new Error('the request timed out')),
        );
      });
      const asked = queue.waitUntilReady().then(() => request(queue));
      return { answer: await Promise.race([asked, late]) };
    } catch (error) {
      if (error instanceof UsageError) throw error;
      const cause = this.#connection?.lastError ?? error;
      this.close();
      const why = describeQueueError(cause);
      if (isConfigurationError(cause)) throw new UsageError(`--queue cannot be used: ${why}.`);
      return { why };
    } finally {
      timer?.cancel();
      clearInterval(alive);
    }
  }

  close(): void {
    this.#connection?.drop();
    this.#connection = undefined;
  }
}
