import type { RaftCells, RaftEnv } from '../../../../../labs/lab3-raft/types.ts';
import type { Core, Kept } from './core.ts';
import { Log } from './log.ts';

/** Persists the core's state, with separate saves for the term and vote, snapshot, and log. */
export class Keeper {
  readonly #disk: RaftEnv['disk'];

  constructor(env: RaftEnv) {
    this.#disk = env.disk;
  }

  /** Loads the state at startup. The log is saved after the snapshot, so it may need trimming. */
  load(): Kept {
    const log = new Log();
    log.kept(this.#disk.load('log'));
    const snapshot = this.#disk.load('snapshot');
    if (snapshot) log.trim({ index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm });
    return {
      currentTerm: this.#disk.load('currentTerm') ?? 0,
      votedFor: this.#disk.load('votedFor') ?? null,
      snapshot,
      log,
    };
  }

  /** Saves the snapshot before the log, so that a crash in between leaves no gap. */
  keep(core: Core): void {
    this.#keepTerm(core);
    const { snapshot, log } = core;
    const before = this.#disk.load('snapshot');
    if (snapshot && before?.lastIncludedIndex !== snapshot.lastIncludedIndex)
      this.#disk.save({ snapshot });
    if (!log.dirty) return;
    this.#disk.save({ log: log.cell });
    log.kept(this.#disk.load('log'));
  }

  /** Saves the term and vote atomically, because a vote is valid only in its term. */
  #keepTerm({ currentTerm, votedFor }: Core): void {
    const cells: Partial<RaftCells> = {};
    if ((this.#disk.load('currentTerm') ?? 0) !== currentTerm) cells.currentTerm = currentTerm;
    if ((this.#disk.load('votedFor') ?? null) !== votedFor) cells.votedFor = votedFor;
    if (Object.keys(cells).length > 0) this.#disk.save(cells);
  }
}
