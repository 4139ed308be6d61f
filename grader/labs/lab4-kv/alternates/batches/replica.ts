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
import { countJsonBytes } from './json-bytes.ts';

/**
 * An index and a term identify an entry uniquely, so entries need no tag. An entry without a
 * command is the no-op that starts a term.
 */
type LogEntry = { readonly term: Term; readonly command?: Plain };

type Waiter = { readonly term: Term; readonly tell: (submitted: Submitted) => void };

/** A server replies within this time, even if it has lost its leadership or its majority. */
const PATIENCE: Millis = 800;
const STATUS_INTERVAL: Millis = 30;
/** The approximate number of bytes that Raft adds when it wraps a command with its term. */
const ENTRY_OVERHEAD = 40;

class TermReplica implements Replica {
  readonly #env: ServerEnv;
  readonly #machine: Machine;
  readonly #raft: Raft;
  readonly #waiting = new Map<Index, Waiter>();
  #snapshotBytes = 0;
  /** The number and total size of the entries applied since the last snapshot. */
  #entries = 0;
  #entryBytes = 0;

  constructor(
    env: ServerEnv,
    servers: readonly NodeId[],
    createRaft: CreateRaft,
    machine: Machine,
  ) {
    this.#env = env;
    this.#machine = machine;
    const above = {
      apply: (index: Index, entry: Plain) => this.#apply(index, entry as LogEntry),
      restore: (snapshot: Snapshot) => this.#restore(snapshot),
    };
    this.#raft = createRaft(env, servers, above, {});
    env.spawn('begins terms', () => this.#beginTerms());
  }

  async submit(command: Plain): Promise<Submitted> {
    const { term, isLeader } = this.#raft.status();
    const entry: LogEntry = { term, command };
    const place = isLeader ? this.#raft.propose(entry) : undefined;
    if (!place) return { status: 'not-leader' };
    const outcome = deferred<Submitted>();
    const waiter: Waiter = { term: place.term, tell: outcome.resolve };
    this.#waiting.set(place.index, waiter);
    // Keep waiting even if we lose leadership: the next leader may still commit the entry.
    const timeOver = this.#env.sleep(PATIENCE).then((): Submitted => ({ status: 'unknown' }));
    const submitted = await Promise.race([outcome.promise, timeOver]);
    if (this.#waiting.get(place.index) === waiter) this.#waiting.delete(place.index);
    return submitted;
  }

  /**
   * Proposes a no-op in each new term, since older entries can't commit until a current one does.
   */
  async #beginTerms(): Promise<void> {
    let begun: Term = 0;
    for (;;) {
      const { term, isLeader } = this.#raft.status();
      const entry: LogEntry = { term };
      if (isLeader && term !== begun && this.#raft.propose(entry)) begun = term;
      await this.#env.sleep(STATUS_INTERVAL);
    }
  }

  #apply(index: Index, entry: LogEntry): void {
    const { term, command } = entry;
    const result = command === undefined ? null : this.#machine.apply(index, command);
    const waiter = this.#waiting.get(index);
    this.#waiting.delete(index);
    waiter?.tell(waiter.term === term ? { status: 'applied', result } : { status: 'unknown' });
    this.#entries++;
    this.#entryBytes += countJsonBytes(entry) + ENTRY_OVERHEAD;
    if (this.#isSnapshotDue()) this.#takeSnapshot(index);
  }

  /** Waits until the log is as large as the last snapshot, so a large state is saved less often. */
  #isSnapshotDue(): boolean {
    return this.#entries >= MAX_LOG / 2 && this.#entryBytes >= this.#snapshotBytes;
  }

  #takeSnapshot(index: Index): void {
    const data = this.#machine.snapshot();
    this.#raft.snapshot(index, data);
    this.#beginLogAfter(data);
  }

  #restore({ data }: Snapshot): void {
    this.#machine.restore(data);
    this.#beginLogAfter(data);
  }

  #beginLogAfter(data: Plain): void {
    this.#snapshotBytes = countJsonBytes(data);
    this.#entries = 0;
    this.#entryBytes = 0;
  }
}

export const createReplica: CreateReplica = (env, servers, createRaft, machine) =>
  new TermReplica(env, servers, createRaft, machine);
