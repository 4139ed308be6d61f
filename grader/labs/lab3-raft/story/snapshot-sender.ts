/**
 * Scripts n3 as the leader of term 1, while n1 and n2 run the program with slow clocks. n3 acts
 * like a correct leader that has compacted its log and doesn't know how far n1 has caught up.
 */
import type { Millis, NodeId } from '#harness';
import type {
  AppendEntriesArgs,
  AppendEntriesReply,
  Entry,
  Index,
  InstallSnapshotArgs,
  InstallSnapshotReply,
  Snapshot,
} from '../../../../labs/lab3-raft/types.ts';
import type { RaftStory } from './raft-story.ts';
import { keepLeading, waitForApply, waitForSnapshot } from './waits.ts';

const LEADER = 'n3';
const TERM = 1;
/** Stretches the followers' election timeouts, so that they don't depose n3. */
const SLOW_CLOCK_RATE = 0.6;

export class SnapshotSender {
  readonly #story: RaftStory;
  readonly #entries: readonly Entry[];

  /** Starts the cluster, with `count` entries in n3's log. */
  constructor(story: RaftStory, count: Index) {
    this.#story = story;
    this.#entries = Array.from({ length: count }, () => ({
      term: TERM,
      command: story.nextCommand(),
    }));
    for (const node of story.startServers(3, { puppets: [LEADER] }))
      story.nemesis.beginFault({ kind: 'skew', node, rate: SLOW_CLOCK_RATE });
  }

  commandAt(index: Index): string {
    return String(this.#entries[index - 1]?.command);
  }

  #appendArgs(prev: Index, last: Index, leaderCommit: Index): AppendEntriesArgs {
    return {
      term: TERM,
      leaderId: LEADER,
      prevLogIndex: prev,
      prevLogTerm: prev === 0 ? 0 : TERM,
      entries: this.#entries.slice(prev, last),
      leaderCommit,
    };
  }

  /** Sends the entries from index `prev + 1` through `last`. */
  append(
    to: NodeId,
    prev: Index,
    last: Index,
    commit: Index,
  ): Promise<AppendEntriesReply | undefined> {
    return this.#story.puppet(LEADER).appendEntries(to, this.#appendArgs(prev, last, commit));
  }

  /** Waits as long as step B3 allows for a follower to apply `index`. Returns false on timeout. */
  waitForApply(follower: NodeId, index: Index): Promise<boolean> {
    return this.keepLeading(waitForApply(this.#story, index, [follower]));
  }

  /**
   * Sends heartbeats to `followers` until `waiting` resolves. They announce no commit, so they
   * don't help a follower that failed to act on an earlier message.
   */
  keepLeading(
    waiting: Promise<boolean>,
    followers: readonly NodeId[] = this.#story.serverIds,
  ): Promise<boolean> {
    const last = this.#entries.length;
    return keepLeading(this.#story, waiting, () => {
      for (const id of followers) void this.append(id, last, last, 0);
    });
  }

  /**
   * Gets a real snapshot from the program: n2 applies the log up to `index`, then takes one.
   * @param followers the servers that get heartbeats in the meantime; by default, both
   */
  async takeSnapshotAt(index: Index, followers?: readonly NodeId[]): Promise<Snapshot | undefined> {
    await this.append('n2', 0, this.#entries.length, 0);
    await this.append('n2', this.#entries.length, this.#entries.length, index);
    await this.keepLeading(waitForApply(this.#story, index, ['n2']), followers);
    await this.#story.takeSnapshot('n2');
    await this.keepLeading(waitForSnapshot(this.#story, 'n2', index), followers);
    const cell = this.#story.world.cellsOnDisk('n2')['snapshot'] as Snapshot | undefined;
    return cell?.lastIncludedIndex === index ? cell : undefined;
  }

  #installArgs({ lastIncludedIndex, lastIncludedTerm, data }: Snapshot): InstallSnapshotArgs {
    return { term: TERM, leaderId: LEADER, lastIncludedIndex, lastIncludedTerm, data };
  }

  install(to: NodeId, snapshot: Snapshot): Promise<InstallSnapshotReply | undefined> {
    return this.#story.puppet(LEADER).call(to, 'InstallSnapshot', this.#installArgs(snapshot));
  }

  /** Sends a snapshot, immediately followed by all later entries, marked as committed. */
  installAndAppend(to: NodeId, snapshot: Snapshot, after: Millis = 1): void {
    const last = this.#entries.length;
    const leader = this.#story.puppet(LEADER);
    leader.sendRequest(to, 'InstallSnapshot', this.#installArgs(snapshot), after);
    const more = this.#appendArgs(snapshot.lastIncludedIndex, last, last);
    leader.sendRequest(to, 'AppendEntries', more, after + 0.01);
  }
}
