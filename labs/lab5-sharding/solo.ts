/**
 * Given. The log for a single-server group. It has the same interface as Raft, so your code works
 * with either, but it sends no messages, which makes simulations faster.
 */
import type { Millis } from '#harness';
import type {
  CreateRaft,
  Entry,
  Index,
  LogCell,
  Proposed,
  Raft,
  RaftEnv,
  StateMachine,
} from '#lab3';

/** The time that it takes to commit an entry: about one round trip to a follower. */
const COMMIT_TIME: Millis = 3;
const EMPTY_LOG: LogCell = { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: [] };

class SoloLog implements Raft {
  readonly #env: RaftEnv;
  readonly #machine: StateMachine;
  /** The server begins a new term as leader each time it starts. */
  readonly #term: number;
  #lastApplied: Index = 0;

  constructor(env: RaftEnv, machine: StateMachine) {
    this.#env = env;
    this.#machine = machine;
    this.#term = (env.disk.load('currentTerm') ?? 0) + 1;
    env.disk.save({ currentTerm: this.#term });
    const snapshot = env.disk.load('snapshot');
    if (snapshot) {
      this.#lastApplied = snapshot.lastIncludedIndex;
      machine.restore(snapshot);
    }
    this.#commit();
  }

  get #log(): LogCell {
    return this.#env.disk.load('log') ?? EMPTY_LOG;
  }

  get #lastIndex(): Index {
    return this.#log.lastIncludedIndex + this.#log.entries.length;
  }

  #entryAt(index: Index): Entry | undefined {
    return this.#log.entries[index - this.#log.lastIncludedIndex - 1];
  }

  /** Applies the log's current entries after a short delay. */
  #commit(): void {
    const last = this.#lastIndex;
    this.#env.spawn('commit', async () => {
      await this.#env.sleep(COMMIT_TIME);
      while (this.#lastApplied < last) {
        const entry = this.#entryAt(++this.#lastApplied);
        if (entry) this.#machine.apply(this.#lastApplied, entry.command);
      }
    });
  }

  propose(command: Entry['command']): Proposed {
    const term = this.#term;
    const log = this.#log;
    this.#env.disk.save({ log: { ...log, entries: [...log.entries, { term, command }] } });
    this.#commit();
    return { index: this.#lastIndex, term };
  }

  /** With one server, every saved entry is committed. A Lab 4 server may use this for its reads. */
  readIndex(): Promise<Index> {
    return Promise.resolve(this.#lastIndex);
  }

  status(): { term: number; isLeader: boolean } {
    return { term: this.#term, isLeader: true };
  }

  snapshot(index: Index, data: Entry['command']): void {
    const last = this.#entryAt(index);
    if (!last) return;
    const edge = { lastIncludedIndex: index, lastIncludedTerm: last.term };
    const entries = this.#log.entries.slice(index - this.#log.lastIncludedIndex);
    this.#env.disk.save({ log: { ...edge, entries }, snapshot: { ...edge, data } });
  }
}

export const createSolo: CreateRaft = (env, _servers, machine) => new SoloLog(env, machine);
