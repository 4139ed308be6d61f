/** The solution, with any of its jobs moved to a loop that wakes up on a timer. */
import type { Millis, Plain } from '#harness';
import type { Index } from '#lab3';
import { startWith, type Start } from '../../../../labs/lab4-kv/node.ts';
import type * as Lab from '../../../../labs/lab4-kv/types.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';
import { ReadIndexServer, SessionClerk } from '../../../../solutions/lab4-kv/reads.ts';
import { LogReplica } from '../../../../solutions/lab4-kv/replica.ts';
import { createServerOf } from '../../../../solutions/lab4-kv/server.ts';

/** The period of each job's loop. A job without one is done as in the solution. */
export type Pace = {
  /** Proposing the commands that have arrived. */
  readonly propose?: Millis;
  /** Checking whether a request's command has been applied. */
  readonly result?: Millis;
  /** Checking whether the server still leads. */
  readonly term?: Millis;
  /** Checking whether a snapshot is due. */
  readonly snapshot?: Millis;
  /** Part D: starting the reads that have arrived. */
  readonly read?: Millis;
  /** Part D: checking whether a read's index has been applied. */
  readonly applied?: Millis;
  /** A clerk's pause after it has tried every server. */
  readonly retry?: Millis;
};

/** Just under the limit for a reply. */
const READ_TIMEOUT: Millis = 1900;

/** Returns a function that resolves when a loop with this period next wakes up. */
function startTicker(env: Lab.ServerEnv, period: Millis): () => Promise<void> {
  const waiting: (() => void)[] = [];
  env.spawn('poll', async () => {
    for (;;) {
      await env.sleep(period);
      for (const wake of waiting.splice(0)) wake();
    }
  });
  return () => new Promise((resolve) => waiting.push(resolve));
}

const createPacedReplica = (pace: Pace): Lab.CreateReplica => {
  class PacedReplica extends LogReplica {
    readonly #nextProposals = pace.propose && startTicker(this.env, pace.propose);
    readonly #nextResults = pace.result && startTicker(this.env, pace.result);

    override async submit(command: Plain): Promise<Lab.Submitted> {
      if (this.#nextProposals) await this.#nextProposals();
      const submitted = await super.submit(command);
      if (this.#nextResults && submitted.status !== 'not-leader') await this.#nextResults();
      return submitted;
    }

    protected override async watchTerm(): Promise<void> {
      if (pace.snapshot) this.env.spawn('take snapshots', () => this.pollSnapshots());
      if (!pace.term) return super.watchTerm();
      for (;;) {
        await this.env.sleep(pace.term);
        for (const [index, waiter] of this.waiting)
          if (this.isAbandoned(waiter)) this.settle(index, { status: 'unknown' });
      }
    }

    async pollSnapshots(): Promise<void> {
      for (;;) {
        await this.env.sleep(pace.snapshot ?? 0);
        if (super.isSnapshotDue(this.lastApplied)) this.takeSnapshot(this.lastApplied);
      }
    }

    protected override isSnapshotDue(index: Index): boolean {
      return !pace.snapshot && super.isSnapshotDue(index);
    }

    override async waitUntilApplied(index: Index): Promise<void> {
      if (!pace.applied) return super.waitUntilApplied(index);
      while (this.lastApplied < index) await this.env.sleep(pace.applied);
    }
  }
  return (...args) => new PacedReplica(...args);
};

export function startWithPace(pace: Pace): Start {
  class PacedReader extends ReadIndexServer {
    readonly #nextReads = pace.read && startTicker(this.env, pace.read);

    protected override async read(key: Lab.Key): Promise<Lab.ClientRequestReply> {
      if (!this.#nextReads) return super.read(key);
      const timeout = this.env.sleep(READ_TIMEOUT).then(() => ({ status: 'unknown' }) as const);
      return Promise.race([this.#nextReads().then(() => super.read(key)), timeout]);
    }
  }

  class PacedClerk extends SessionClerk {
    protected override async retryUntil<Reply extends { status: string }>(
      deadline: Millis,
      ask: () => Promise<Reply | undefined>,
    ): Promise<Reply | undefined> {
      const { env, servers } = this;
      let tries = 0;
      return super.retryUntil(deadline, async () => {
        const hasTriedAll = tries > 0 && tries % servers.length === 0;
        tries++;
        if (pace.retry && hasTriedAll) await env.sleep(Math.min(pace.retry, deadline - env.now()));
        return ask();
      });
    }
  }

  const halves = { createReplica: createPacedReplica(pace), kv: parts.kv };
  return startWith({
    ...parts,
    ...halves,
    createServer: createServerOf(halves),
    createReadIndexServer: (...args) => new PacedReader(...args, halves).start(),
    createClerk: (env, servers) => new PacedClerk(env, servers),
  });
}
