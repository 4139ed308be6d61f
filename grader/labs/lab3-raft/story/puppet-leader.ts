/**
 * A leader scripted by the scenario. It sends only messages that a correct leader could send, as
 * long as the scenario gives it a term and a log with which it could have won an election.
 */
import type { Millis, NodeId } from '#harness';
import type {
  AppendEntriesArgs,
  Entry,
  Index,
  LogCell,
  Term,
} from '../../../../labs/lab3-raft/types.ts';
import type { RaftStory } from './raft-story.ts';

/** A log, given as the terms of its entries. An index and a term identify an entry (§5.3). */
export type LogTerms = readonly Term[];

/** Returns `count` entries with the same term. */
export const repeatTerm = (count: number, term: Term): LogTerms =>
  Array.from({ length: count }, () => term);

/**
 * Returns the command for a log position. At even indexes it is the same in every term, as if a
 * client had retried the command with each leader.
 */
const commandAt = (index: Index, term: Term): string =>
  index % 2 === 0 ? `x${index}` : `x${index}.${term}`;

const entriesOf = (log: LogTerms): Entry[] =>
  log.map((term, i) => ({ term, command: commandAt(i + 1, term) }));

export class PuppetLeader {
  readonly id: NodeId;
  readonly term: Term;
  log: LogTerms;
  readonly #story: RaftStory;

  constructor(story: RaftStory, id: NodeId, term: Term, log: LogTerms) {
    this.#story = story;
    this.id = id;
    this.term = term;
    this.log = log;
  }

  #args(prev: Index, count: number, leaderCommit: Index): AppendEntriesArgs {
    return {
      term: this.term,
      leaderId: this.id,
      prevLogIndex: prev,
      prevLogTerm: this.log[prev - 1] ?? 0,
      entries: entriesOf(this.log).slice(prev, prev + count),
      leaderCommit,
    };
  }

  /**
   * Sends n1 up to `count` entries after index `prev`, or a heartbeat if `count` is 0. Returns the
   * reply's `success` field, or undefined on timeout.
   */
  async append(prev: Index, count: number, commit: Index = 0): Promise<boolean | undefined> {
    const puppet = this.#story.puppet(this.id);
    return (await puppet.appendEntries('n1', this.#args(prev, count, commit)))?.success;
  }

  /** Like `append`, but the request arrives `after` ms later, and the reply is ignored. */
  appendLate(after: Millis, prev: Index, count: number, commit: Index = 0): void {
    const args = this.#args(prev, count, commit);
    this.#story.puppet(this.id).sendRequest('n1', 'AppendEntries', args, after);
  }

  /** Whether n1's saved log equals this leader's first `upTo` entries, comparing only terms. */
  isFollowed(upTo: Index = this.log.length): boolean {
    return String(logTermsOnDisk(this.#story)) === String(this.log.slice(0, upTo));
  }
}

/** Returns the terms of the entries in n1's saved log. */
export function logTermsOnDisk({ world }: RaftStory): LogTerms {
  const cell = world.cellsOnDisk('n1')['log'] as LogCell | undefined;
  return (cell?.entries ?? []).map(({ term }) => term);
}

/** Starts a cluster in which n1 runs the program and all other servers are puppets. */
export function startWithPuppets(story: RaftStory, servers = 5): void {
  const puppets = Array.from({ length: servers - 1 }, (_, i) => `n${i + 2}`);
  story.startServers(servers, { puppets });
}
