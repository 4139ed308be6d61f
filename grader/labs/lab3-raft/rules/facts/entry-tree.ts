/** The grader's global view of every log entry seen in a run, and of which ones are committed. */
import type { Millis, NodeId, Plain } from '#harness';
import type { Entry, Index, Term } from '../../../../../labs/lab3-raft/types.ts';
import { isDeepEqual } from '../../../../kit/values.ts';
import { majorityIndexOf } from './majority-index.ts';
import type { NodeEvent } from './requests.ts';
import type { Position } from './server-disk.ts';

/** A log entry, and the event in which it first appeared. */
export type ObservedEntry = {
  readonly index: Index;
  readonly term: Term;
  readonly command: Plain;
  /** The previous entry's term. Unknown until this entry is saved or sent. */
  previous: Term | undefined;
  readonly event: NodeEvent;
  readonly how: 'saved' | 'sent' | 'accepted';
};

/**
 * The result of comparing an entry with the one recorded at the same index and term.
 * `other-command` means that their commands differ, and `other-past` means that the entries before
 * them have different terms.
 */
export type EntryVerdict = 'new' | 'known' | 'other-command' | 'other-past';

/** Stores entries by index and term. Each refers to its predecessor, so they form a tree. */
export class EntryTree {
  readonly #byIndex: ObservedEntry[][] = [];

  find({ index, term }: Position): ObservedEntry | undefined {
    return this.#findAt(index, term);
  }

  #findAt(index: Index, term: Term): ObservedEntry | undefined {
    const all = this.#byIndex[index];
    return all?.[0]?.term === term ? all[0] : all?.find((one) => one.term === term);
  }

  entriesAt(index: Index): readonly ObservedEntry[] {
    return this.#byIndex[index] ?? [];
  }

  /** Compares an entry with the recorded one. `previous` is the previous entry's term, if known. */
  compare(index: Index, { term, command }: Entry, previous: Term | undefined): EntryVerdict {
    const known = this.#findAt(index, term);
    if (!known) return 'new';
    if (!isDeepEqual(known.command, command)) return 'other-command';
    const contradicts = previous !== undefined && (known.previous ?? previous) !== previous;
    return contradicts ? 'other-past' : 'known';
  }

  record(
    index: Index,
    { term, command }: Entry,
    previous: Term | undefined,
    event: NodeEvent,
    how: ObservedEntry['how'],
  ): void {
    const known = this.#findAt(index, term);
    if (known) known.previous ??= previous;
    else (this.#byIndex[index] ??= []).push({ index, term, command, previous, event, how });
  }
}

/** A committed entry. `term` is the entry's own term, and `by` is the term it was committed in. */
export type CommittedEntry = { readonly term: Term; readonly by: Term; readonly at: Millis };

/** The entries that are committed according to the disks, even if no server knows it yet. */
export class CommittedPrefix {
  readonly #tree: EntryTree;
  readonly #entries: (CommittedEntry | undefined)[] = [];
  /** For each term, the highest index that each server accepted in that term. */
  readonly #accepted = new Map<Term, Map<NodeId, Index>>();

  constructor(tree: EntryTree) {
    this.#tree = tree;
  }

  get lastIndex(): Index {
    return Math.max(0, this.#entries.length - 1);
  }

  at(index: Index): CommittedEntry | undefined {
    return this.#entries[index];
  }

  /** Returns the last entry that was committed before `term`. */
  lastBefore(term: Term): Position | undefined {
    for (let index = this.lastIndex; index > 0; index--) {
      const one = this.#entries[index];
      if (one && one.by < term) return { index, term: one.term };
    }
    return undefined;
  }

  /**
   * Records that `node` has saved its log up to `index`. Both the server's current term and the
   * term of that entry must be `term`.
   */
  recordAccepted(term: Term, node: NodeId, index: Index, servers: number, at: Millis): void {
    let all = this.#accepted.get(term);
    if (!all) this.#accepted.set(term, (all = new Map()));
    if ((all.get(node) ?? 0) >= index) return;
    all.set(node, index);
    if (index <= this.lastIndex) return;
    const most = majorityIndexOf([...all.values()], servers);
    if (most > this.lastIndex) this.recordCommitted({ index: most, term }, term, at);
  }

  /** Marks an entry and all its predecessors as committed. */
  recordCommitted(position: Position, by: Term, at: Millis): void {
    let { index } = position;
    let term: Term | undefined = position.term;
    while (index > 0 && term !== undefined && !this.#entries[index]) {
      this.#entries[index] = { term, by, at };
      term = this.#tree.find({ index, term })?.previous;
      index--;
    }
  }
}
