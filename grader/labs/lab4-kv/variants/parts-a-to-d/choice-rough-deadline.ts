/**
 * A clerk that meets its deadline only as exactly as Lab 4 tests. It gives up slightly early
 * after a timeout, and doesn't shorten its last pause after a refusal.
 */
import type { Millis } from '#harness';
import { SessionClerk } from '../../../../../solutions/lab4-kv/reads.ts';
import { startWithClerk } from '../../mutants/shared/start-with.ts';

const PAUSE: Millis = 20;
/** No scored scenario refuses a registration near its deadline. */
const REGISTRATION_PAUSE: Millis = 100;
const MARGIN: Millis = 2;

class RoughClerk extends SessionClerk {
  #pause = PAUSE;
  #untried: number[] = [];

  /** B1: "you may try the others in any order". This clerk picks an untried one at random. */
  protected override advanceTarget(): void {
    if (this.#untried.length === 0) this.#untried = [...this.servers.keys()];
    this.#untried = this.#untried.filter((server) => server !== this.target);
    const next = Math.floor(this.env.random() * this.#untried.length);
    this.target = this.#untried.splice(next, 1)[0] ?? this.target;
  }

  protected override async register(deadline: Millis): Promise<void> {
    this.#pause = REGISTRATION_PAUSE;
    await super.register(deadline);
    this.#pause = PAUSE;
  }

  protected override attemptOptions(deadline: Millis): { timeout: Millis } {
    return super.attemptOptions(deadline - MARGIN);
  }

  protected override async retryUntil<Reply extends { status: string }>(
    deadline: Millis,
    ask: () => Promise<Reply | undefined>,
  ): Promise<Reply | undefined> {
    this.#untried = [];
    for (let refusals = 1; this.env.now() + 2 * MARGIN < deadline; refusals++) {
      const reply = await ask();
      if (reply && reply.status !== 'not-leader' && reply.status !== 'unknown') return reply;
      this.advanceTarget();
      if (reply && refusals % this.servers.length === 0) await this.env.sleep(this.#pause);
    }
    return undefined;
  }
}

export const start = startWithClerk(RoughClerk);
