/**
 * A replica applies committed commands to a state machine and tracks which
 * request is waiting for each entry. It doesn't interpret the commands, so Lab 5 can reuse it for
 * other state machines.
 */
import { deferred, type NodeId, type Plain } from '#harness';
import type { CreateRaft, Index, Raft, Snapshot, Term } from '#lab3';
import {
  MAX_LOG,
  type CreateReplica,
  type Machine,
  type Replica,
  type ServerEnv,
  type Submitted,
} from '../../../../../labs/lab4-kv/types.ts';

const POLL_INTERVAL = 50;

/** What goes into the log. The tag tells equal commands apart. */
type Tagged = { readonly tag: string; readonly command: Plain };

/** A request that is waiting for its command to be applied. */
type Waiter = {
  /** The term in which this server proposed the command. */
  readonly term: Term;
  readonly tag: string;
  readonly tell: (result: Submitted) => void;
};

/** A read that is waiting for an index to be applied. */
type Reader = { readonly index: Index; readonly wake: () => void };

class LogReplica implements Replica {
  readonly env: ServerEnv;
  readonly machine: Machine;
  readonly raft: Raft;
  /** The waiting requests, by the index that `propose` returned for their commands. */
  readonly waiting = new Map<Index, Waiter>();
  readonly readers = new Set<Reader>();
  snapshotIndex: Index = 0;
  lastApplied: Index = 0;

  constructor(
    env: ServerEnv,
    servers: readonly NodeId[],
    createRaft: CreateRaft,
    machine: Machine,
  ) {
    this.env = env;
    this.machine = machine;
    const above = {
      apply: (index: Index, command: Plain) => this.apply(index, command),
      restore: (snapshot: Snapshot) => this.restore(snapshot),
    };
    this.raft = createRaft(env, servers, above, {});
    env.spawn('watch leadership', () => this.watchLeadership());
  }

  /** Replies to requests whose commands may never be applied. */
  async watchLeadership(): Promise<void> {
    for (;;) {
      await this.env.sleep(POLL_INTERVAL);
      const { term, isLeader } = this.raft.status();
      for (const [index, waiter] of this.waiting) {
        if (isLeader && term === waiter.term) continue;
        this.waiting.delete(index);
        waiter.tell({ status: 'unknown' });
      }
    }
  }

  async submit(command: Plain): Promise<Submitted> {
    const tag = `${this.env.id}-${this.env.random()}`;
    const proposed = this.raft.propose({ tag, command });
    if (proposed === undefined) return { status: 'not-leader' };
    this.waiting.get(proposed.index)?.tell({ status: 'unknown' });
    const outcome = deferred<Submitted>();
    this.waiting.set(proposed.index, { term: proposed.term, tag, tell: outcome.resolve });
    return outcome.promise;
  }

  async readIndex(): Promise<Index | undefined> {
    return this.raft.readIndex?.();
  }

  async waitUntilApplied(index: Index): Promise<void> {
    if (this.lastApplied >= index) return;
    const applied = deferred<void>();
    this.readers.add({ index, wake: applied.resolve });
    return applied.promise;
  }

  /** Records how far the machine has got, and wakes the reads that were waiting for that. */
  advanceTo(index: Index): void {
    this.lastApplied = index;
    for (const reader of this.readers) {
      if (reader.index > index) continue;
      this.readers.delete(reader);
      reader.wake();
    }
  }

  apply(index: Index, entry: Plain): void {
    const { tag, command } = entry as Tagged;
    const result = this.machine.apply(index, command);
    this.advanceTo(index);
    const waiter = this.waiting.get(index);
    this.waiting.delete(index);
    waiter?.tell(waiter.tag === tag ? { status: 'applied', result } : { status: 'unknown' });
    if (index - this.snapshotIndex >= MAX_LOG / 2) {
      this.raft.snapshot(index, this.machine.snapshot());
      this.snapshotIndex = index;
    }
  }

  restore(snapshot: Snapshot): void {
    this.machine.restore(snapshot.data);
    this.snapshotIndex = snapshot.lastIncludedIndex;
    this.advanceTo(snapshot.lastIncludedIndex);
  }
}

export const createReplica: CreateReplica = (env, servers, createRaft, machine) =>
  new LogReplica(env, servers, createRaft, machine);
