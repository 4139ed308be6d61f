import { deferred, type Millis, type NodeId } from '#harness';
import type { ClerkEnv } from '../../../../../labs/lab4-kv/types.ts';

type Status = 'ok' | 'not-leader' | 'unknown' | 'session-expired';
export type Replied<R> = { readonly server: NodeId; readonly reply: R };

/** Longer than the retry interval, so that a late reply to an earlier attempt still counts. */
const REQUEST_TIMEOUT: Millis = 2_000;
const FIRST_ROUND: Millis = 100;
const LONGEST_ROUND: Millis = 400;

/** Broadcasts a request in rounds until a server gives a definitive answer. */
export class Question {
  readonly #env: ClerkEnv;
  #isOver = false;

  constructor(env: ClerkEnv) {
    this.#env = env;
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  end(): void {
    this.#isOver = true;
  }

  /** The first round goes only to `favourite`, if given. Resolves with undefined after `end()`. */
  async ask<R extends { readonly status: Status }>(
    servers: readonly NodeId[],
    favourite: NodeId | undefined,
    request: (server: NodeId, timeout: Millis) => Promise<R | undefined>,
  ): Promise<Replied<R> | undefined> {
    const answered = deferred<Replied<R>>();
    const askOne = async (server: NodeId): Promise<void> => {
      const reply = await request(server, REQUEST_TIMEOUT);
      if (reply && isAnswer(reply.status)) answered.resolve({ server, reply });
    };
    let round = FIRST_ROUND;
    let asked = favourite === undefined ? servers : [favourite];
    while (!this.#isOver) {
      const pause = asked.length === 1 ? 0 : FIRST_ROUND;
      const refused = Promise.all(asked.map(askOne)).then(() => this.#env.sleep(pause));
      const found = await Promise.race([answered.promise, refused, this.#env.sleep(round)]);
      if (found) return found;
      asked = servers;
      round = Math.min(2 * round, LONGEST_ROUND);
    }
    return undefined;
  }
}

/** `not-leader` and `unknown` aren't final, because a different server may have the answer. */
const isAnswer = (status: Status): boolean => status === 'ok' || status === 'session-expired';
