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
import { snapshotIndexOnDisk } from './disks.ts';
import type { RaftStory } from './raft-story.ts';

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

  /** Gets a real snapshot from the program: n2 applies the log up to `index`, then takes one. */
  async takeSnapshotAt(index: Index): Promise<Snapshot | undefined> {
    await this.append('n2', 0, this.#entries.length, 0);
    await this.append('n2', this.#entries.length, this.#entries.length, index);
    await this.#story.until(() => this.#story.lastApplied('n2') === index, 200);
    await this.#story.takeSnapshot('n2');
    await this.#story.until(() => snapshotIndexOnDisk(this.#story, 'n2') === index, 200);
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
