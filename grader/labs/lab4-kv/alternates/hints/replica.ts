/**
 * Part A and step C1. A replica applies committed commands to a state machine and tracks which
 * request is waiting for each entry. It doesn't interpret the commands, so Lab 5 can reuse it for
 * other state machines.
 */
import { deferred, type Millis, type NodeId, type Plain } from '#harness';
import type { CreateRaft, Index, Raft, Snapshot, Term } from '#lab3';
import {
  MAX_LOG,
  type CreateReplica,
  type Machine,
  type Replica,
  type ServerEnv,
  type Submitted,
} from '../../../../../labs/lab4-kv/types.ts';

const POLL_INTERVAL: Millis = 50;

/** What goes into the log. The tag tells equal commands apart. */
type Tagged = { readonly tag: string; readonly command: Plain };

/** A request that is waiting for its command to be applied. */
type Waiter = {
  /** The term in which this server proposed the command. */
  readonly term: Term;
  readonly tag: string;
  readonly tell: (result: Submitted) => void;
};

class LogReplica implements Replica {
  readonly env: ServerEnv;
  readonly machine: Machine;
  readonly raft: Raft;
  /** The waiting requests, by the index that `propose` returned for their commands. */
  readonly waiting = new Map<Index, Waiter>();
  /** The index of the last entry that the latest snapshot covers. */
  snapshotIndex: Index = 0;
  lastApplied: Index = 0;
  /** Resolved and replaced whenever `lastApplied` advances. */
  progress = deferred<void>();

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
        if (!isLeader || term !== waiter.term) this.settle(index, { status: 'unknown' });
      }
    }
  }

  /** Proposes a command, and waits until it is applied. */
  async submit(command: Plain): Promise<Submitted> {
    const tag = `${this.env.id}-${this.env.random()}`;
    const proposed = this.raft.propose({ tag, command });
    if (proposed === undefined) return { status: 'not-leader' };
    // A request from an earlier term may still be waiting for this index.
    this.settle(proposed.index, { status: 'unknown' });
    const outcome = deferred<Submitted>();
    this.waiting.set(proposed.index, { term: proposed.term, tag, tell: outcome.resolve });
    return outcome.promise;
  }

  /** Answers the request that is waiting for an index, if there is one. */
  settle(index: Index, outcome: Submitted): void {
    this.waiting.get(index)?.tell(outcome);
    this.waiting.delete(index);
  }

  /** Applies a committed command, and gives the result to the request that proposed it. */
  apply(index: Index, entry: Plain): void {
    const { tag, command } = entry as Tagged;
    const result = this.machine.apply(index, command);
    this.advanceTo(index);
    const isMine = this.waiting.get(index)?.tag === tag;
    this.settle(index, isMine ? { status: 'applied', result } : { status: 'unknown' });
    if (index - this.snapshotIndex >= MAX_LOG / 2) {
      this.snapshotIndex = index;
      this.raft.snapshot(index, this.machine.snapshot());
    }
  }

  /** Called after a restart, or when a leader has sent its snapshot. */
  restore(snapshot: Snapshot): void {
    this.machine.restore(snapshot.data);
    this.snapshotIndex = snapshot.lastIncludedIndex;
    this.advanceTo(snapshot.lastIncludedIndex);
  }

  async readIndex(): Promise<Index | undefined> {
    return this.raft.readIndex?.();
  }

  async waitUntilApplied(index: Index): Promise<void> {
    while (this.lastApplied < index) await this.progress.promise;
  }

  /** Records the state machine's progress, and wakes the waiting reads. */
  advanceTo(index: Index): void {
    this.lastApplied = index;
    this.progress.resolve();
    this.progress = deferred();
  }
}

export const createReplica: CreateReplica = (env, servers, createRaft, machine) =>
  new LogReplica(env, servers, createRaft, machine);
