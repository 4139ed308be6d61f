/**
 * A store that delays batches, reads and snapshots until close to their limits, on the reference
 * Raft. For stores that poll, see `paced.ts`.
 */
import type { Millis, Plain } from '#harness';
import type { Index } from '#lab3';
import { startWith } from '../../../../../labs/lab4-kv/node.ts';
import type * as Lab from '../../../../../labs/lab4-kv/types.ts';
import { parts } from '../../../../../solutions/lab4-kv/index.ts';
import { ReadIndexServer, SessionClerk } from '../../../../../solutions/lab4-kv/reads.ts';
import { LogReplica } from '../../../../../solutions/lab4-kv/replica.ts';
import { createServerOf } from '../../../../../solutions/lab4-kv/server.ts';
import * as sessions from '../../../../../solutions/lab4-kv/sessions.ts';

/** Batches commands, doesn't poll for term changes, and takes snapshots as late as possible. */
class SlowReplica extends LogReplica {
  batch?: { readonly commands: Plain[]; readonly done: Promise<Lab.Submitted> };
  lastLedTerm = 0;

  override async submit(command: Plain): Promise<Lab.Submitted> {
    if (!this.raft.status().isLeader)
      return this.env.sleep(100).then(() => ({ status: 'not-leader' }));
    // A client's ID is a log index, so a batch holds at most one registration.
    const isRequest = Object.hasOwn(Object(command) as object, 'operation');
    if (!this.batch || !isRequest || JSON.stringify([this.batch.commands, command]).length > 4000) {
      const commands: Plain[] = [];
      const timeout = this.env.sleep(1900).then(() => ({ status: 'unknown' }) as const);
      this.batch = { commands, done: Promise.race([this.submitLater(commands, command), timeout]) };
    }
    const i = this.batch.commands.push(command) - 1;
    const all = await this.batch.done;
    return all.status === 'applied' ? { ...all, result: (all.result as Plain[])[i] ?? null } : all;
  }

  /**
   * Submits a batch after a delay. The contract allows an occasional slow call, so a new leader
   * delays its first batch much longer, unless the batch starts with a no-op.
   */
  async submitLater(commands: Plain[], first: Plain): Promise<Lab.Submitted> {
    const { term } = this.raft.status();
    await this.env.sleep(term > this.lastLedTerm && first !== 'empty' ? 1200 : 85);
    this.lastLedTerm = term;
    if (this.batch?.commands === commands) delete this.batch;
    return super.submit(commands);
  }

  protected override async watchTerm(): Promise<void> {}

  protected override isSnapshotDue(index: Index): boolean {
    return index - this.lastSnapshot >= 60;
  }
}

const createReplica: Lab.CreateReplica = (env, servers, createRaft, machine) =>
  new SlowReplica(env, servers, createRaft, {
    apply: (index, batch) => (batch as Plain[]).map((one) => machine.apply(index, one)),
    snapshot: () => machine.snapshot(),
    restore: (data) => machine.restore(data),
  });

class SlowSessions extends sessions.KvSessions {
  override evictOldest(all: readonly sessions.SessionRecord[]): readonly sessions.SessionRecord[] {
    return all.slice(-40);
  }
}

/** If this server is too far behind to answer a session read, it first waits to catch up. */
class SlowReader extends ReadIndexServer {
  protected override async readLocally(key: Lab.Key, seen: Index): Promise<Lab.ClientRequestReply> {
    await Promise.race([this.replica.waitUntilApplied(seen), this.env.sleep(1800)]);
    return this.env.sleep(85).then(() => super.readLocally(key, seen));
  }

  protected override async read(key: Lab.Key): Promise<Lab.ClientRequestReply> {
    return this.env.sleep(85).then(() => super.read(key));
  }
}

class SlowClerk extends SessionClerk {
  protected override attemptOptions(deadline: Millis): { timeout: Millis } {
    return { timeout: Math.min(2000, Math.max(0, deadline - this.env.now())) };
  }
}

const halves = { createReplica, kv: sessions.createKv(new SlowSessions()) };

export const start = startWith({
  ...parts,
  ...halves,
  createServer: createServerOf(halves),
  createReadIndexServer: (...args) => new SlowReader(...args, halves).start(),
  createClerk: (env, servers) => new SlowClerk(env, servers),
});
