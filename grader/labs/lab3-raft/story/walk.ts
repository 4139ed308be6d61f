/**
 * A walk is a random sequence of the moves used in scripted scenarios: elections, partial
 * replication, snapshots and restarts. Each move waits until it has taken effect in the cluster.
 */
import type { Dice, Intervention, Millis, NodeId, Plain } from '#harness';
import { MAX_ENTRIES } from '../../../../labs/lab3-raft/types.ts';
import type { OngoingFault } from '../../../kit/nemesis.ts';
import {
  followRun,
  keepLateCopies,
  strikeAfterEachKind,
  type LateCopies,
} from '../../../kit/wide/index.ts';
import { isUpToDate } from '../rules/facts/server-disk.ts';
import { lastPositionOnDisk, snapshotIndexOnDisk } from './disks.ts';
import { SLOW_CLOCK_RATE, type RaftStory } from './raft-story.ts';
import { parseReply } from './wire.ts';

/** Long enough for three election attempts, since the first may use an outdated term. */
const MAX_ELECTION_MS: Millis = 3100;
const MAX_MOVE_MS: Millis = 600;
/** A crash right after this event may leave the new snapshot on disk with the old log. */
const BETWEEN_TWO_SAVES = 'durable snapshot';

/** Applies one kind of fault to a changing set of servers. */
class ServerFaults {
  readonly #faults = new Map<NodeId, OngoingFault>();
  readonly #begin: (id: NodeId) => OngoingFault;

  constructor(begin: (id: NodeId) => OngoingFault) {
    this.#begin = begin;
  }

  limitTo(ids: readonly NodeId[]): void {
    for (const [id, fault] of this.#faults)
      if (!ids.includes(id) && this.#faults.delete(id)) fault.end();
    for (const id of ids) if (!this.#faults.has(id)) this.#faults.set(id, this.#begin(id));
  }
}

class Walk {
  /** The servers that have won an election, in order. */
  readonly leaders: NodeId[] = [];
  readonly #story: RaftStory;
  readonly #dice: Dice;
  readonly #majority: number;
  readonly #isolated: ServerFaults;
  /** Slow clocks make unplanned elections unlikely. */
  readonly #slowed: ServerFaults;
  readonly #copies: LateCopies;
  readonly #heldAcks: Intervention[] = [];
  #voters: readonly NodeId[] = [];
  readonly #crashed: NodeId[] = [];

  constructor(story: RaftStory) {
    const { dice, nemesis, serverIds } = story;
    this.#story = story;
    this.#dice = dice;
    this.#majority = Math.floor(serverIds.length / 2) + 1;
    this.#isolated = new ServerFaults((id) => nemesis.isolate(id));
    this.#slowed = new ServerFaults((node) =>
      nemesis.beginFault({ kind: 'skew', node, rate: SLOW_CLOCK_RATE }),
    );
    story.on('crash', ({ node }) => this.#crashed.push(node));
    const run = followRun(story);
    const max = dice.pick([0, 20, 40]);
    this.#copies = keepLateCopies(run, { late: [300, 5000], originals: 0.1, max });
    const crashChance = dice.pick([0, 0.01, 0.04]);
    strikeAfterEachKind(run, {
      victims: serverIds,
      harms: ['crash'],
      lasting: [1, 5],
      after: ['save', 'durable'],
      chance: (_, kind) => (kind === BETWEEN_TWO_SAVES ? 0.7 : crashChance),
    });
  }

  #connectOnly(group: readonly NodeId[]): void {
    this.#isolated.limitTo(this.#story.otherServers(...group));
  }

  /** The other servers whose logs are no more up to date than the candidate's. */
  #findVoters(candidate: NodeId): NodeId[] {
    const last = (id: NodeId) => lastPositionOnDisk(this.#story, id);
    return this.#story
      .otherServers(candidate)
      .filter((id) => isUpToDate(last(candidate), last(id)));
  }

  /** Elects a random server among those that can win, usually with a bare majority. */
  async elect(): Promise<void> {
    const [story, dice] = [this.#story, this.#dice];
    const canWin = (id: NodeId): boolean => this.#findVoters(id).length + 1 >= this.#majority;
    const eligible = story.serverIds.filter(canWin);
    // Prefer a candidate whose log isn't the most up to date. If it wins, another server is left
    // with stale entries at the end of its log.
    const behind = eligible.filter(
      (id) => this.#findVoters(id).length + 1 < story.serverIds.length,
    );
    const candidate = dice.pick(behind.length > 0 && dice.chance(0.8) ? behind : eligible);
    if (story.isLeader(candidate)) await this.restart([candidate]);
    this.#voters = dice.shuffled(this.#findVoters(candidate)).slice(0, this.#majority - 1);
    this.#connectOnly(dice.chance(0.3) ? story.serverIds : [candidate, ...this.#voters]);
    if (await this.#campaign(candidate, () => story.isLeader(candidate)))
      this.leaders.push(candidate);
  }

  /**
   * Lets only `candidate` run for election. The other servers can reply, but their own requests are
   * blocked, so they can't replicate entries in the meantime.
   */
  async #campaign(candidate: NodeId, isOver: () => boolean): Promise<boolean> {
    const from = this.#story.otherServers(candidate);
    this.#slowed.limitTo(from);
    const silence = this.#story.nemesis.beginFault({ kind: 'block', match: { from, kind: 'rpc' } });
    const hasEnded = await this.#story.until(isOver, MAX_ELECTION_MS);
    silence.end();
    return hasEnded;
  }

  async #propose(leader: NodeId, count: number): Promise<void> {
    await Promise.all(Array.from({ length: count }, () => this.#story.propose(leader)));
  }

  /** Gives the leader commands that reach too few servers to be committed. */
  async leaveTail(leader: NodeId): Promise<void> {
    const count = this.#dice.integer(0, this.#majority - 2);
    const few = this.#dice.shuffled(this.#story.otherServers(leader)).slice(0, count);
    await this.replicate(leader, few, this.#dice.pick([1, 3, 5, 9]));
  }

  /** Replicates the leader's log to its voters, to all servers, or to a random subset. */
  async spread(leader: NodeId): Promise<void> {
    const dice = this.#dice;
    const others = this.#story.otherServers(leader);
    const some = dice.shuffled(others).slice(0, dice.integer(1, others.length));
    const count = dice.chance(0.005) ? MAX_ENTRIES + 2 : dice.pick([0, 1, 1, 1, 2, 3]);
    const followers = dice.chance(0.7) ? this.#voters : dice.pick([others, some]);
    await this.replicate(leader, followers, count);
  }

  /**
   * Proposes `count` commands and waits until `followers` have saved them, and sometimes until they
   * are applied. Usually stops early if a server crashes.
   */
  async replicate(leader: NodeId, followers: readonly NodeId[], count: number): Promise<void> {
    const [story, dice] = [this.#story, this.#dice];
    this.#connectOnly([leader, ...followers]);
    const firstCrash = dice.chance(0.7) ? this.#crashed.length : Infinity;
    const held = followers.length > 0 && dice.chance(0.15) ? this.#holdAcks(followers) : undefined;
    await this.#propose(leader, count);
    const last = lastPositionOnDisk(story, leader);
    const canCommit = count > 0 && followers.length + 1 >= this.#majority;
    const all = [leader, ...followers];
    const appliers = canCommit ? dice.pick([[], [leader], all, all, all]) : [];
    const isDone = (): boolean =>
      story.isApplied(last.index, appliers) &&
      followers.every((id) => isUpToDate(lastPositionOnDisk(story, id), last));
    const isCutShort = (): boolean =>
      !story.isLeader(leader) || this.#crashed.length > firstCrash || (held?.count ?? 0) > 0;
    await story.until(() => isCutShort() || (!held && isDone()), MAX_MOVE_MS);
    held?.lift();
    // Let a restarted follower start an election. Its vote requests reveal the log that it
    // recovered from disk, before the leader can repair any damage.
    const victim = this.#crashed[firstCrash];
    if (victim === undefined || victim === leader || dice.chance(0.3)) return;
    const term = story.highestTerm();
    await this.#campaign(victim, () => story.highestTerm() > term);
  }

  /** Holds acknowledgments until a later move releases them, possibly in a later term. */
  #holdAcks(from: readonly NodeId[]): Intervention {
    const where = (message: Plain): boolean => {
      const sent = parseReply(message);
      return sent?.method === 'AppendEntries'
        ? sent.reply.success
        : sent?.method === 'InstallSnapshot';
    };
    const held = this.#story.nemesis.hold({ from, where });
    this.#heldAcks.push(held);
    return held;
  }

  /**
   * Proposes commands to a former leader, which may not know that it was replaced. Only one other
   * server is connected to it.
   */
  async proposeToFormerLeader(leader: NodeId): Promise<void> {
    const [story, dice] = [this.#story, this.#dice];
    const former = this.leaders.findLast((id) => id !== leader) ?? leader;
    this.#connectOnly([former, dice.pick(story.otherServers(former))]);
    await this.#propose(former, dice.integer(1, 3));
    await story.sleep(dice.between(5, 30));
  }

  /** Takes a snapshot on one or all of the given servers that have newly applied entries. */
  async takeSnapshots(among: readonly NodeId[]): Promise<void> {
    const [story, dice] = [this.#story, this.#dice];
    const eligible = among.filter((id) => story.lastApplied(id) > snapshotIndexOnDisk(story, id));
    for (const id of dice.shuffled(eligible).slice(0, dice.pick([1, eligible.length]))) {
      const index = story.lastApplied(id);
      void story.takeSnapshot(id);
      await story.until(
        () => !story.isUp(id) || snapshotIndexOnDisk(story, id) >= index,
        MAX_MOVE_MS,
      );
    }
  }

  async restart(ids: readonly NodeId[]): Promise<void> {
    for (const id of ids) this.#story.nemesis.crash(id, { for: 1 });
    await this.#story.sleep(2);
  }

  /** Releases stale duplicates and held acknowledgments, which reach even isolated servers. */
  async deliverOldMessages(): Promise<void> {
    this.#copies.release(this.#dice.integer(1, 8));
    for (const held of this.#heldAcks.splice(0)) held.release();
    await this.#story.sleep(this.#dice.between(0, 5));
  }
}

/**
 * The cluster sizes to pick from. Three is favored, because a few moves are then enough to make all
 * the logs diverge.
 */
const SIZES = [3, 3, 3, 3, 3, 3, 4, 5, 5];

/** Starts a cluster, runs a walk, and returns the number of elections won. Leaves faults active. */
export async function walkCluster(
  story: RaftStory,
  { snapshots }: { readonly snapshots: boolean },
): Promise<number> {
  const { dice } = story;
  // In some runs, the service also takes snapshots from within `apply`. Such a snapshot can end at
  // an entry from an older term.
  const options = snapshots && dice.chance(0.3) ? { snapshotEvery: dice.integer(1, 4) } : {};
  const servers = story.startServers(dice.pick(SIZES), options);
  const walk = new Walk(story);
  for (let terms = dice.integer(4, 7); terms > 0; terms--) {
    await walk.elect();
    const leader = story.leader();
    if (leader === undefined) continue;
    const followers = story.otherServers(leader);
    if (dice.chance(0.4)) await walk.deliverOldMessages();
    for (let moves = dice.pick([0, 1, 1, 1, 1, 2]); moves > 0 && story.isLeader(leader); moves--) {
      await walk.spread(leader);
      if (snapshots && dice.chance(0.6)) await walk.takeSnapshots(servers);
      if (dice.chance(0.2)) await walk.deliverOldMessages();
      if (dice.chance(0.15)) await walk.restart([dice.pick(followers)]);
      if (dice.chance(0.1)) await walk.proposeToFormerLeader(leader);
    }
    // Always replicate to all followers in the last term, so that they catch up while crashes are
    // still being injected.
    const isLast = terms === 1;
    if (isLast || dice.chance(0.35)) {
      if (snapshots && dice.chance(0.4)) await walk.takeSnapshots([leader]);
      await walk.replicate(leader, followers, dice.integer(0, 1));
    }
    if (isLast) break;
    if (dice.chance(0.7)) await walk.leaveTail(leader);
    if (dice.chance(0.25)) await walk.restart(dice.pick([[leader], servers]));
  }
  return walk.leaders.length;
}
