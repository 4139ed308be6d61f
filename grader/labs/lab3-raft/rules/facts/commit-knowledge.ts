/**
 * What a life can know to be committed: an upper bound, for a lucky guess is a guess. It knows by
 * its disk when it starts, by what leaders have told it, and by what was acknowledged to it.
 */
import type { Millis, NodeId } from '#harness';
import type { Index, Term } from '../../../../../labs/lab3-raft/types.ts';
import type { LogView, Position } from './server-disk.ts';
import { majorityIndexOf } from './majority-index.ts';
import type { DeliveredRequest, NodeEvent } from './requests.ts';

/** What was heard of a term's leader. */
type LeaderClaims = {
  /** The highest leaderCommit, and its delivery. */
  commit: Index;
  event: NodeEvent | undefined;
  /** The last entry that is known to agree with the leader's log. */
  matched: Index;
  /** Requests whose match is not yet decided. */
  readonly undecided: Set<DeliveredRequest>;
};

/** An acknowledgement that was heard. */
export type Acknowledgement = {
  readonly index: Index;
  readonly at: Millis;
  readonly event: NodeEvent;
};

/** What a count of replicas comes to, for the leader of a term. */
export type MajorityIndexes = {
  /** Up to where a majority has the log, this server's durable part among it. */
  readonly replicated: Index;
  /** The same, if what the server has in memory alone counted too. */
  readonly inMemory: Index;
};

export class CommitKnowledge {
  /** Known to be committed, whatever comes. */
  committed: Index;
  readonly #claimsByTerm = new Map<Term, LeaderClaims>();
  /** Its terms, in order. */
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
   * A request came. A leaderCommit is true, however late it is; a match is decided at the answer.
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

  /** `success`: it agrees up to the last entry sent. `refused`: it does not. Else nobody knows. */
  resolveRequest(delivery: DeliveredRequest, outcome: 'success' | 'refused' | 'unsure'): void {
    const { request } = delivery;
    if (request.method !== 'AppendEntries' || outcome === 'unsure') return;
    const claims = this.#claimsOf(request.args.term);
    if (!claims.undecided.delete(delivery) || outcome === 'refused') return;
    claims.matched = Math.max(claims.matched, lastSentIndex(delivery));
  }

  /**
   * A success came for a request of this term, which this life leads. Returns whether it says more
   * than was known.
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
   * A leader learns that a majority has an entry of its term. Its own copy counts when it is on the
   * disk.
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

  /** What was told: the highest leaderCommit, whatever agrees. */
  get highestClaim(): Pick<LeaderClaims, 'commit' | 'event'> {
    let highest: LeaderClaims | undefined;
    for (const claims of this.#claimsByTerm.values())
      if (claims.commit > (highest?.commit ?? 0)) highest = claims;
    return highest ?? { commit: 0, event: undefined };
  }

  /**
   * Up to where it may hold for committed what it has: min(leaderCommit, last entry that agrees),
   * over all that was told up to each term. `plausible`: what is not answered yet may agree.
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
