/**
 * A variant whose replica batches commands, so that a machine gets several `apply` calls with one
 * index. It also makes the other choices that no alternate makes.
 */
import type { Plain } from '#harness';
import type { CreateRaft, Index } from '#lab3';
import { startWith } from '../../../../../labs/lab4-kv/node.ts';
import type * as Lab from '../../../../../labs/lab4-kv/types.ts';
import { parts } from '../../../../../solutions/lab4-kv/index.ts';
import { SessionClerk } from '../../../../../solutions/lab4-kv/reads.ts';
import * as replica from '../../../../../solutions/lab4-kv/replica.ts';
import { KvServer } from '../../../../../solutions/lab4-kv/server.ts';
import * as sessions from '../../../../../solutions/lab4-kv/sessions.ts';

/** Keeps tags out of the log. A batch of one is stored as its command, unless that is an array. */
const withoutTags =
  (createRaft: CreateRaft): CreateRaft =>
  (env, servers, machine, options) => {
    const apply = (index: Index, entry: Plain): void =>
      machine.apply(index, { tag: '', command: Array.isArray(entry) ? entry : [entry] });
    const raft = createRaft(env, servers, { ...machine, apply }, options);
    const propose = (tagged: Plain) => {
      const batch = (tagged as replica.TaggedCommand).command as Plain[];
      const [first = null] = batch;
      return raft.propose(batch.length === 1 && !Array.isArray(first) ? first : batch);
    };
    return { ...raft, propose };
  };

/** Puts the commands of 4 ms into one entry, and hands snapshots to Raft after `apply` returns. */
export const withBatches = (Base: typeof replica.LogReplica): typeof replica.LogReplica =>
  class extends Base {
    batch?: { readonly commands: Plain[]; readonly done: Promise<Lab.Submitted> };

    override async submit(command: Plain): Promise<Lab.Submitted> {
      if (!this.batch || JSON.stringify([...this.batch.commands, command]).length > 3800) {
        const commands: Plain[] = [];
        const done = this.env.sleep(4).then(() => {
          if (this.batch?.commands === commands) delete this.batch;
          return super.submit(commands);
        });
        this.batch = { commands, done };
      }
      const i = this.batch.commands.push(command) - 1;
      const all = await this.batch.done;
      return all.status === 'applied'
        ? { ...all, result: (all.result as Plain[])[i] ?? null }
        : all;
    }

    protected override takeSnapshot(index: Index): void {
      const data = this.machine.snapshot();
      this.lastSnapshot = index;
      void this.env.sleep(10).then(() => this.raft.snapshot(index, data));
    }
  };

export const applyBatches = (machine: Lab.Machine): Lab.Machine => ({
  apply: (index, batch) => (batch as Plain[]).map((command) => machine.apply(index, command)),
  snapshot: () => machine.snapshot(),
  restore: (data) => machine.restore(data),
});

class UntaggedReplica extends withBatches(replica.LogReplica) {
  /** A leader's entries can't be overwritten until it has seen a later term. */
  protected override isMine({ term }: replica.Waiter): boolean {
    return this.raft.status().term === term;
  }
}

const createReplica: Lab.CreateReplica = (env, servers, createRaft, machine) =>
  new UntaggedReplica(env, servers, withoutTags(createRaft), applyBatches(machine));

/** Registrations can share an index, so a client ID also has its position in the entry. */
export const withBatchedIds = <T extends typeof KvServer>(Base: T): T =>
  class extends (Base as typeof KvServer) {
    declare last: readonly [index: Index, position: number] | undefined;

    protected override registerClient(index: Index): Plain {
      this.last = [index, this.last?.[0] === index ? this.last[1] + 1 : 0];
      const clientId = this.last.join('.');
      this.state = this.kv.openSession(this.state, clientId);
      return { status: 'ok', clientId };
    }
  } as unknown as T;

const BatchingServer = withBatchedIds(KvServer);

/** Executes a repeated read again, and counts every late duplicate as a use of its session. */
export class RereadingSessions extends sessions.KvSessions {
  override answerRequest(state: sessions.KvData, request: Lab.ClientRequestArgs) {
    const { operation, session } = request;
    const record = session && this.findSession(state, session);
    if (!record || session.sequenceNum > record.sequenceNum)
      return super.answerRequest(state, request);
    const used = this.touchSession(state, record);
    return super.answerRequest(used, operation.op === 'get' ? { operation } : request);
  }
}

/** Leaves gaps between its sequence numbers. */
export const withGaps = (Base: typeof SessionClerk): typeof SessionClerk =>
  class extends Base {
    protected override nextSession(clientId: string): Lab.Session {
      if (this.sequenceNum > 0) this.sequenceNum++;
      return super.nextSession(clientId);
    }
  };

const SkippingClerk = withGaps(SessionClerk);

const halves = { createReplica, kv: sessions.createKv(new RereadingSessions()) };

export const start = startWith({
  ...parts,
  ...halves,
  createServer: (...args) => new BatchingServer(...args, halves).start(),
  createClerk: (env, servers) => new SkippingClerk(env, servers),
});
