import type { Entry, Index, LogCell, Term } from '../../../../../labs/lab3-raft/types.ts';

type Place = { readonly index: Index; readonly term: Term };

/** A mutable log that tracks whether it has unsaved changes. */
export class Log {
  dirty = false;
  #base: Place = { index: 0, term: 0 };
  #entries: Entry[] = [];

  /** Resets the log to the saved value and marks it clean. */
  kept(cell: LogCell | undefined): void {
    this.dirty = false;
    if (!cell) return;
    this.#base = { index: cell.lastIncludedIndex, term: cell.lastIncludedTerm };
    this.#entries = [...cell.entries];
  }

  get cell(): LogCell {
    const { index, term } = this.#base;
    return { lastIncludedIndex: index, lastIncludedTerm: term, entries: [...this.#entries] };
  }

  get base(): Place {
    return this.#base;
  }

  get last(): Place {
    const index = this.#base.index + this.#entries.length;
    return { index, term: this.#entries.at(-1)?.term ?? this.#base.term };
  }

  at(index: Index): Entry | undefined {
    return this.#entries[index - this.#base.index - 1];
  }

  termAt(index: Index): Term | undefined {
    return index === this.#base.index ? this.#base.term : this.at(index)?.term;
  }

  slice(after: Index, most: number): readonly Entry[] {
    const start = after - this.#base.index;
    return this.#entries.slice(start, start + most);
  }

  push(entry: Entry): void {
    this.#entries.push(entry);
    this.dirty = true;
  }

  /** Appends a leader's entries after a matching index, truncating at the first conflict. */
  take(prevLogIndex: Index, entries: readonly Entry[]): void {
    for (const [i, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + i;
      if (index <= this.#base.index || this.at(index)?.term === entry.term) continue;
      this.#entries.length = index - this.#base.index - 1;
      this.push(entry);
    }
  }

  /** Discards entries through `to`. If the log has no entry matching `to`, discards them all. */
  trim(to: Place): void {
    if (to.index <= this.#base.index) return;
    const agrees = this.termAt(to.index) === to.term;
    this.#entries = agrees ? this.#entries.slice(to.index - this.#base.index) : [];
    this.#base = to;
    this.dirty = true;
  }

  /**
   * Finds the last entry at or before `index` whose term is at most `term`. The skipped entries
   * can't match any log that has `term` at `index`.
   */
  agreeable(index: Index, term: Term): Place {
    let at = Math.min(index, this.last.index);
    while (at > this.#base.index && (this.termAt(at) ?? 0) > term) at--;
    return { index: at, term: this.termAt(at) ?? 0 };
  }
}
