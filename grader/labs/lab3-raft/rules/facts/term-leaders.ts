/** Tracks each term's leader, and the parts of its log that it has sent. */

import type { Index, Term } from '../../../../../labs/lab3-raft/types.ts';
import type { NodeEvent, SentRequest } from './requests.ts';
import type { CommittedPrefix, EntryTree } from './entry-tree.ts';

export type TermLeader = {
  /** The server's first action as leader. */
  readonly event: NodeEvent;
  /** The term at each log index that the leader's requests have revealed. */
  readonly log: Map<Index, Term>;
};

export class TermLeaders {
  readonly #tree: EntryTree;
  readonly #committed: CommittedPrefix;
  readonly #byTerm = new Map<Term, TermLeader>();

  constructor(tree: EntryTree, committed: CommittedPrefix) {
    this.#tree = tree;
    this.#committed = committed;
  }

  leaderOf(term: Term): TermLeader | undefined {
    return this.#byTerm.get(term);
  }

  termAt(term: Term, index: Index): Term | undefined {
    return this.#byTerm.get(term)?.log.get(index);
  }

  record(term: Term, event: NodeEvent): void {
    if (!this.#byTerm.has(term)) this.#byTerm.set(term, { event, log: new Map() });
  }

  /** Records the part of the leader's log that an AppendEntries reveals. */
  recordEntries({ method, args, event }: SentRequest): void {
    const log = this.#byTerm.get(args.term)?.log;
    if (method !== 'AppendEntries' || !log) return;
    const { prevLogIndex, prevLogTerm, entries } = args;
    log.set(prevLogIndex, prevLogTerm);
    let previous = prevLogTerm;
    let index = prevLogIndex;
    for (const entry of entries) {
      index++;
      log.set(index, entry.term);
      this.#tree.record(index, entry, previous, event, 'sent');
      previous = entry.term;
    }
  }

  /** Records a puppet leader's request, trusting both its entries and its commit index. */
  recordPuppet(request: SentRequest): void {
    this.recordEntries(request);
    const { method, args, at } = request;
    if (method === 'RequestVote') return;
    if (method === 'InstallSnapshot') {
      const { lastIncludedIndex: index, lastIncludedTerm: term } = args;
      return this.#committed.recordCommitted({ index, term }, args.term, at);
    }
    const term = this.termAt(args.term, args.leaderCommit);
    if (term !== undefined)
      this.#committed.recordCommitted({ index: args.leaderCommit, term }, args.term, at);
  }
}
