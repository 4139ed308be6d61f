/**
 * Part A and step C1. A replica applies committed commands to a state machine and tracks which
 * request is waiting for each entry. It doesn't interpret the commands, so Lab 5 can reuse it for
 * other state machines.
 */
import { todo, type NodeId, type Plain } from '#harness';
import type { CreateRaft, Index, Raft, Snapshot, Term } from '#lab3';
import type { CreateReplica, Machine, Replica, ServerEnv, Submitted } from './types.ts';

/** A request that is waiting for its command to be applied. */
type Waiter = {
  /** The term in which this server proposed the command. */
  readonly term: Term;
  readonly command: Plain;
  readonly tell: (result: Submitted) => void;
};

class LogReplica implements Replica {
  readonly env: ServerEnv;
  readonly machine: Machine;
  readonly raft: Raft;
  /** The waiting requests, by the index that `propose` returned for their commands. */
  readonly waiting = new Map<Index, Waiter>();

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
    // A3: Raft doesn't notify you when this server loses leadership. Spawn a loop here that polls
    // `raft.status()` every 50 ms and replies to requests whose commands may never be applied.
  }

  /** A2: propose the command and wait until it is applied. */
  async submit(command: Plain): Promise<Submitted> {
    return todo('A2');
  }

  /** A2: apply a committed command. A3: check that it belongs to the waiting request. */
  apply(index: Index, command: Plain): void {
    // TODO C1: is a snapshot due?
    todo('A2');
  }

  /** C1: called after a restart, or when a leader has sent its snapshot. */
  restore(snapshot: Snapshot): void {
    todo('C1');
  }
}

export const createReplica: CreateReplica = (env, servers, createRaft, machine) =>
  new LogReplica(env, servers, createRaft, machine);
