/**
 * Computes the highest index that a server can know to be committed. The server's only sources are
 * its snapshot at startup, requests from leaders and acknowledgments from followers. Committing
 * beyond that index is a bug, even if the entry happens to be committed.
 */
import type { Millis, NodeId } from '#harness';
import type { Index, Term } from '../../../../../labs/lab3-raft/types.ts';
import type { LogView, Position } from './server-disk.ts';
import { majorityIndexOf } from './majority-index.ts';
import type { DeliveredRequest, NodeEvent } from './requests.ts';

/** What the server has learned from one term's leader. */
type LeaderClaims = {
  /** The highest leaderCommit received from this leader, and the event that delivered it. */
  commit: Index;
  event: NodeEvent | undefined;
  /** The last entry that is known to agree with the leader's log. */
  matched: Index;
  /** AppendEntries requests that the server has neither accepted nor refused yet. */
  readonly undecided: Set<DeliveredRequest>;
};

/** A follower's acknowledgment of entries up to `index`, as received by the leader. */
export type Acknowledgement = {
  readonly index: Index;
  readonly at: Millis;
  readonly event: NodeEvent;
};

/** The highest index that a leader knows to be on a majority of servers, counted in two ways. */
export type MajorityIndexes = {
  /** Counts the leader's own copy of an entry only if it is on disk. */
  readonly replicated: Index;
  /** Also counts the leader's unsaved entries. */
  readonly inMemory: Index;
};

export class CommitKnowledge {
  /** The highest index known to be committed. Never decreases. */
  committed: Index;
  readonly #claimsByTerm = new Map<Term, LeaderClaims>();
  /** The keys of `#claimsByTerm`, in ascending order. */
  #terms: readonly Term[] = [];
  readonly #acks = new Map<Term, Map<NodeId, Acknowledgement>>();

  constructor(snapshot: Position) {
    this.committed = snapshot.index;
  }

  #claimsOf(term: Term): LeaderClaims {
    let claims = this.#claimsByTerm.get(term);
    if (claims) return claims;
    claims = { commit: 0, event: undefined, matched: 0, undecided: new Set() };
    this.#claimsByTerm.set(term, claims);
    this.#terms = [...this.#claimsByTerm.keys()].toSorted((a, b) => a - b);
    return claims;
  }

  /**
   * Records an incoming request. Its leaderCommit is valid even if the request is stale. The reply
   * will show whether the logs match (see `resolveRequest`).
   */
  receiveRequest(delivery: DeliveredRequest): void {
    const { request, isStale, event } = delivery;
    if (request.method === 'RequestVote') return;
    const claims = this.#claimsOf(request.args.term);
    const commit =
      request.method === 'AppendEntries'
        ? request.args.leaderCommit
        : request.args.lastIncludedIndex;
    if (commit > claims.commit) {
      claims.commit = commit;
      claims.event = event;
    }
    if (request.method === 'AppendEntries') {
      if (!isStale) claims.undecided.add(delivery);
    } else if (!isStale) this.committed = Math.max(this.committed, commit);
  }

  /** Records the server's reply. Success proves that the logs match up to the last entry sent. */
  resolveRequest(delivery: DeliveredRequest, outcome: 'success' | 'refused' | 'unsure'): void {
    const { request } = delivery;
    if (request.method !== 'AppendEntries' || outcome === 'unsure') return;
    const claims = this.#claimsOf(request.args.term);
    if (!claims.undecided.delete(delivery) || outcome === 'refused') return;
    claims.matched = Math.max(claims.matched, lastSentIndex(delivery));
  }

  /**
   * Records an acknowledgment that this server received as leader of `term`. Returns whether it is
   * the highest one from `peer` so far.
   */
  recordAck(term: Term, peer: NodeId, index: Index, event: NodeEvent): boolean {
    let acks = this.#acks.get(term);
    if (!acks) this.#acks.set(term, (acks = new Map()));
    if (index <= (acks.get(peer)?.index ?? -1)) return false;
    acks.set(peer, { index, at: event.at, event });
    return true;
  }

  acksOf(term: Term): ReadonlyMap<NodeId, Acknowledgement> {
    return this.#acks.get(term) ?? new Map<NodeId, Acknowledgement>();
  }

  /** Counts the replicas that the leader of a term knows of. */
  countReplicas(term: Term, view: LogView, servers: number): MajorityIndexes {
    const acks = [...this.acksOf(term).values()].map(({ index }) => index);
    return {
      replicated: majorityIndexOf([...acks, view.lastIndex], servers),
      inMemory: majorityIndexOf([...acks, Infinity], servers),
    };
  }

  /**
   * Advances `committed` if the leader knows that a majority has an entry from its term. The
   * leader's own copy counts only once it is on disk.
   */
  updateCommitted(
    term: Term,
    view: LogView,
    servers: number,
    termAt: (index: Index) => Term,
  ): void {
    if (servers === 0) return;
    const own = view.lastPosition.term === term ? view.lastIndex : 0;
    const indexes = [own];
    this.#acks.get(term)?.forEach((ack) => indexes.push(ack.index));
    const index = majorityIndexOf(indexes, servers);
    if (index > this.committed && termAt(index) === term) this.committed = index;
  }

  /** The highest commit index announced by any leader, whether or not the logs match. */
  get highestClaim(): Pick<LeaderClaims, 'commit' | 'event'> {
    let highest: LeaderClaims | undefined;
    for (const claims of this.#claimsByTerm.values())
      if (claims.commit > (highest?.commit ?? 0)) highest = claims;
    return highest ?? { commit: 0, event: undefined };
  }

  /**
   * Returns the highest index that the server may treat as committed. For each term, it may commit
   * up to the highest leaderCommit of that term or an earlier one, but only as far as its log
   * matches that term's leader. An unanswered request counts as a match if `plausible` accepts it.
   */
  committedBound(plausible: (delivery: DeliveredRequest) => boolean): Index {
    let commit = 0;
    for (const term of this.#terms) {
      const claims = this.#claimsOf(term);
      commit = Math.max(commit, claims.commit);
      let { matched } = claims;
      if (matched < commit)
        for (const delivery of claims.undecided)
          if (lastSentIndex(delivery) > matched && plausible(delivery))
            matched = lastSentIndex(delivery);
      this.committed = Math.max(this.committed, Math.min(commit, matched));
    }
    return this.committed;
  }
}

export function lastSentIndex({ request }: DeliveredRequest): Index {
  if (request.method !== 'AppendEntries') return 0;
  return request.args.prevLogIndex + request.args.entries.length;
}
