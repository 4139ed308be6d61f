/**
 * All entries that anybody has shown, and what became of them: the world's truth, not a server's.
 */
import type { Millis, NodeId, Plain } from '#harness';
import type { Entry, Index, Term } from '../../../../../labs/lab3-raft/types.ts';
import { isDeepEqual } from '../../../../kit/values.ts';
import { majorityIndexOf } from './majority-index.ts';
import type { NodeEvent } from './requests.ts';
import type { Position } from './server-disk.ts';

/** An entry, as it was seen first. */
export type ObservedEntry = {
  readonly index: Index;
  readonly term: Term;
  readonly command: Plain;
  /** The term of the entry before it; unknown after `propose`, until somebody shows it. */
  previous: Term | undefined;
  readonly event: NodeEvent;
  readonly how: 'saved' | 'sent' | 'accepted';
};

/** What a sighting is to the tree: new, or known, or in contradiction to what was seen before. */
export type EntryVerdict = 'new' | 'known' | 'other-command' | 'other-past';

/** Entries by index and term: a tree, for each names the one before it. */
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

  /** `previous`: the term of the entry before it, where that is shown. */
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

/** An entry that is committed, and the term in which it was. */
export type CommittedEntry = { readonly term: Term; readonly by: Term; readonly at: Millis };

/** What is committed, by what is on the disks: nobody in the world knows it yet. */
export class CommittedPrefix {
  readonly #tree: EntryTree;
  readonly #entries: (CommittedEntry | undefined)[] = [];
  /** By term: who has accepted its entries, up to where. */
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

  /** The last entry that was committed in a term before this one. */
  lastBefore(term: Term): Position | undefined {
    for (let index = this.lastIndex; index > 0; index--) {
      const one = this.#entries[index];
      if (one && one.by < term) return { index, term: one.term };
    }
    return undefined;
  }

  /** Somebody has an entry of this very term on the disk, in this term, and all before it. */
  recordAccepted(term: Term, node: NodeId, index: Index, servers: number, at: Millis): void {
    let all = this.#accepted.get(term);
    if (!all) this.#accepted.set(term, (all = new Map()));
    if ((all.get(node) ?? 0) >= index) return;
    all.set(node, index);
    if (index <= this.lastIndex) return;
    const most = majorityIndexOf([...all.values()], servers);
    if (most > this.lastIndex) this.recordCommitted({ index: most, term }, term, at);
  }

  /** An entry is committed, and so is all before it. */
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
