/**
 * Simulates n2 to n5 as correct Raft servers. They form a majority without n1, so they elect
 * leaders and commit on their own. Their messages may reach n1 late, repeatedly or not at all.
 */
import type { NodeId } from '#harness';
import type { Index, Term } from '../../../../labs/lab3-raft/types.ts';
import { PuppetLeader, repeatTerm, type LogTerms } from './puppet-leader.ts';
import type { RaftStory } from './raft-story.ts';

const SERVERS: readonly NodeId[] = ['n2', 'n3', 'n4', 'n5'];
/** A majority of the five servers, which the puppets can reach without n1. */
const MAJORITY = 3;

/** A puppet leader and its replication state for one term. */
type PuppetLeadership = {
  leader: PuppetLeader;
  matchIndex: Map<NodeId, Index>;
  commitIndex: Index;
};

const isNewerLog = (one: LogTerms, other: LogTerms): boolean => {
  const [a, b] = [one.at(-1) ?? 0, other.at(-1) ?? 0];
  return a === b ? one.length > other.length : a > b;
};

export class PuppetCluster {
  readonly #story: RaftStory;
  readonly #logs = new Map<NodeId, LogTerms>(SERVERS.map((id) => [id, []]));
  /** The current term of each puppet. */
  readonly #terms = new Map<NodeId, Term>();
  readonly #leaderships: PuppetLeadership[] = [];
  #committed: Index = 0;

  constructor(story: RaftStory) {
    this.#story = story;
    this.#elect();
  }

  get #leadership(): PuppetLeadership {
    const last = this.#leaderships.at(-1);
    if (!last) throw new Error('nobody has been elected');
    return last;
  }

  #logOf(id: NodeId): LogTerms {
    return this.#logs.get(id) ?? [];
  }

  /** Picks three voters, often without the leader, and elects the most up-to-date of them. */
  #elect(): void {
    const { dice } = this.#story;
    const last = this.#leaderships.at(-1)?.leader;
    const term = Math.max(last?.term ?? 0, this.#story.highestTerm()) + 1;
    const asked = dice.chance(0.6) ? SERVERS.filter((id) => id !== last?.id) : SERVERS;
    const voters = dice.shuffled(asked).slice(0, MAJORITY);
    const id = voters.reduce((best, other) =>
      isNewerLog(this.#logOf(other), this.#logOf(best)) ? other : best,
    );
    for (const voter of voters) this.#terms.set(voter, term);
    this.#leaderships.push({
      leader: new PuppetLeader(this.#story, id, term, this.#logOf(id)),
      matchIndex: new Map(),
      commitIndex: dice.integer(0, this.#committed),
    });
  }

  #append({ leader }: PuppetLeadership, count: number): void {
    leader.log = [...leader.log, ...repeatTerm(count, leader.term)];
    this.#logs.set(leader.id, leader.log);
  }

  #replicate(to: NodeId): void {
    const { leader, matchIndex } = this.#leadership;
    if (to === leader.id) return;
    this.#logs.set(to, leader.log);
    this.#terms.set(to, leader.term);
    matchIndex.set(to, leader.log.length);
    const ends = [leader.log.length, ...matchIndex.values()].toSorted((a, b) => b - a);
    const index = ends[MAJORITY - 1] ?? 0;
    if (leader.log[index - 1] !== leader.term) return;
    this.#leadership.commitIndex = Math.max(this.#leadership.commitIndex, index);
    this.#committed = Math.max(this.#committed, index);
  }

  /** The leader, and former leaders that do not know of a newer term. */
  #claimedLeaderships(): PuppetLeadership[] {
    return this.#leaderships.filter(({ leader: { id, term } }) => this.#terms.get(id) === term);
  }

  /** Randomly elects a leader, appends entries, or replicates the leader's log to a puppet. */
  doRandomStep(): void {
    const { dice } = this.#story;
    if (dice.chance(0.15)) this.#elect();
    else if (dice.chance(0.6))
      this.#append(dice.pick(this.#claimedLeaderships()), dice.integer(1, 3));
    else this.#replicate(dice.pick(SERVERS));
  }

  /** Sends n1 a random slice of a current or former leader's log, sometimes with a long delay. */
  sendToServer(): void {
    const { dice } = this.#story;
    const { leader, commitIndex } = dice.chance(0.7)
      ? this.#leadership
      : dice.pick(this.#leaderships);
    const end = leader.log.length;
    const prev = Math.max(0, end - dice.integer(0, dice.pick([2, 6, end])));
    const after = dice.chance(0.7) ? dice.between(0.5, 3) : dice.between(3, 150);
    leader.appendLate(after, prev, dice.integer(0, dice.pick([1, 4, 100])), commitIndex);
  }

  /**
   * Elects a final leader, which commits a new entry and sends n1 its whole log. Returns the commit
   * index.
   */
  async commitAndSendAll(): Promise<Index> {
    this.#elect();
    this.#append(this.#leadership, 1);
    for (const id of SERVERS) this.#replicate(id);
    const { leader, commitIndex } = this.#leadership;
    for (let prev = 0; prev < commitIndex; prev += 100) await leader.append(prev, 100, commitIndex);
    return commitIndex;
  }
}
