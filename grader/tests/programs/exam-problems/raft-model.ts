/** A small Raft that takes one message at a time, so that a test can replay an answer's run. */
import assert from 'node:assert';
import { formatList, parseList, parseNumbers } from './read-problem.ts';

type Entry = { term: number; command: string };
/** The change that a problem makes to Raft. */
export type Variant = 'none' | 'discards its log' | 'commits to its log end' | 'changes terms';
export type AppendRequest = {
  prevLogIndex: number;
  prevLogTerm: number;
  entries: Entry[];
  leaderCommit: number;
};

export const parseEntries = (terms: string): Entry[] =>
  parseNumbers(terms).map((term) => ({ term, command: 'x' }));

export class Server {
  /** The whole log from index 1, including the entries that the snapshot stands for. */
  log: Entry[];
  snapshotIndex = 0;
  commitIndex = 0;
  term = 0;
  /** A leader's `matchIndex` for each follower that has replied. */
  matched = new Map<Server, number>();
  /** The commands that the service has executed, in order. */
  readonly applied: string[] = [];
  readonly variant: Variant;

  constructor(variant: Variant, terms = '') {
    this.variant = variant;
    this.log = parseEntries(terms);
  }

  termAt(index: number): number | undefined {
    return index === 0 ? 0 : this.log[index - 1]?.term;
  }

  commit(index: number): void {
    this.commitIndex = Math.max(this.commitIndex, index);
    const entries = this.log.slice(this.applied.length, this.commitIndex);
    this.applied.push(...entries.map(({ command }) => command));
  }

  win(term: number, voter: Server): void {
    assert(term > Math.max(this.term, voter.term), 'the term is not new');
    const [own, other] = [this, voter].map(({ log }) => log.at(-1)?.term ?? 0);
    assert((own - other || this.log.length - voter.log.length) >= 0, 'the vote is denied');
    this.term = voter.term = term;
    this.matched = new Map();
    if (this.variant === 'changes terms')
      this.log = this.log.map((entry, i) => (i < this.commitIndex ? entry : { ...entry, term }));
  }

  /** A request with this leader's entries from `first` to `last`. */
  createRequest(first: number, last: number): AppendRequest {
    return {
      prevLogIndex: first - 1,
      prevLogTerm: this.termAt(first - 1) ?? assert.fail('the leader lacks the entry'),
      entries: this.log.slice(first - 1, last),
      leaderCommit: this.commitIndex,
    };
  }

  /** Returns whether the follower accepts the request. */
  receiveEntries({ prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendRequest): boolean {
    if (this.termAt(prevLogIndex) !== prevLogTerm) return false;
    for (const [i, entry] of entries.entries())
      if (this.termAt(prevLogIndex + i + 1) !== entry.term)
        this.log = [...this.log.slice(0, prevLogIndex + i), entry];
    const isShortcut = this.variant === 'commits to its log end';
    const limit = isShortcut ? this.log.length : prevLogIndex + entries.length;
    this.commit(Math.min(leaderCommit, limit));
    return true;
  }

  receiveSnapshot(covered: Entry[]): void {
    if (covered.length <= this.commitIndex) return;
    const isMatch = this.termAt(covered.length) === covered.at(-1)?.term;
    if (!isMatch || this.variant === 'discards its log') this.log = covered;
    this.snapshotIndex = covered.length;
    this.commit(covered.length);
  }

  /** Handles a successful reply from this term, in a cluster of `size` servers. */
  countCopy(follower: Server, lastSent: number, size: number): void {
    this.matched.set(follower, Math.max(lastSent, this.matched.get(follower) ?? 0));
    for (const index of this.matched.values()) {
      const copies = 1 + [...this.matched.values()].filter((match) => match >= index).length;
      if (copies > size / 2 && this.termAt(index) === this.term) this.commit(index);
    }
  }
}

/** Sends entries, or else the snapshot. Returns a function that delivers request and reply. */
function send(leader: Server, follower: Server, range: number[]): () => void {
  const { term, snapshotIndex } = leader;
  const [first, last = first ?? snapshotIndex] = range;
  const request = range.length > 0 ? leader.createRequest(first, last) : undefined;
  const covered = leader.log.slice(0, snapshotIndex);
  if (request) assert(first > snapshotIndex, 'the leader has dropped the entry');
  else assert((leader.matched.get(follower) ?? 0) < snapshotIndex, 'no snapshot is needed');
  return () => {
    assert(term === leader.term && term >= follower.term, 'the request is stale');
    follower.term = term;
    if (request) assert(follower.receiveEntries(request), 'the request is rejected');
    else follower.receiveSnapshot(covered);
    leader.countCopy(follower, last, 3);
  };
}

/**
 * Runs a table of events on three servers, and throws if an event is impossible. Returns the
 * servers that have applied an index at which they disagree, and that index; or nothing.
 */
export function findDisagreement(rows: readonly string[][], variant: Variant): string[] {
  const ids = ['n1', 'n2', 'n3'];
  const servers = Object.fromEntries(ids.map((id) => [id, new Server(variant)]));
  const delayed = new Map<string, () => void>();
  for (const [id, event] of rows) {
    const server = servers[id];
    const [peer = ''] = /n\d/.exec(event) ?? [];
    const numbers = parseNumbers(event.replace(peer, ''));
    const kind = event.includes('snapshot') ? 'snapshot' : 'entries';
    if (event.startsWith('wins')) server.win(numbers[0], servers[peer]);
    else if (event.startsWith('appends')) {
      const commands = parseList(event.slice('appends '.length));
      server.log = [...server.log, ...commands.map((command) => ({ term: server.term, command }))];
    } else if (event.startsWith('takes')) {
      assert(numbers[0] <= server.applied.length, 'the entry has not been applied');
      server.snapshotIndex = numbers[0];
    } else if (event.startsWith('sends')) {
      const deliver = send(server, servers[peer], numbers);
      if (event.endsWith('delayed')) delayed.set(peer + kind, deliver);
      else deliver();
    } else (delayed.get(id + kind) ?? assert.fail(`${id} can't do this: ${event}`))();
  }
  for (const i of servers.n1.applied.keys()) {
    const appliers = ids.filter((id) => i < servers[id].applied.length);
    const commands = new Set(appliers.map((id) => servers[id].applied[i]));
    if (commands.size > 1) return [formatList(appliers), String(i + 1)];
  }
  return [];
}
