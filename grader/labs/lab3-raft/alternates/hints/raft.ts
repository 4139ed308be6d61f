/** A Raft server: its state, timers, RPC handlers and outgoing calls. */
import { deferred, type Millis, type NodeId } from '#harness';
import {
  append,
  compact,
  emptyLog,
  entriesFrom,
  entryAt,
  lastIndex,
  lastTerm,
  termAt,
  type Log,
} from './log.ts';
import { differsByOne, newestConfiguration, type IndexedConfiguration } from './membership.ts';
import {
  conflictHint,
  followerCommit,
  indexFromHint,
  majorityIndex,
  matches,
  mayCommit,
  merged,
} from './replication.ts';
import { besideSnapshot } from './snapshots.ts';
import {
  ELECTION_TIMEOUT_MAX,
  ELECTION_TIMEOUT_MIN,
  HEARTBEAT_INTERVAL,
  MAX_ENTRIES,
} from '../../../../../labs/lab3-raft/types.ts';
import type {
  AppendEntriesArgs,
  AppendEntriesReply,
  Command,
  CreateRaft,
  Index,
  InstallSnapshotArgs,
  InstallSnapshotReply,
  Proposed,
  Raft,
  RaftEnv,
  RaftOptions,
  RequestVoteArgs,
  RequestVoteReply,
  Snapshot,
  StateMachine,
  Term,
  TimeoutNowArgs,
  TimeoutNowReply,
} from '../../../../../labs/lab3-raft/types.ts';
import { isMajority, isUpToDate, mayGrantVote, type LogEnd } from './votes.ts';

type Role = 'follower' | 'candidate' | 'leader';

/** What a leader knows about one follower. */
type Progress = {
  /** A guess at the first entry that the follower needs. */
  nextIndex: Index;
  /** The follower has confirmed that its log matches ours up to this index. */
  matchIndex: Index;
};

/** Long enough for a slow round trip, which can take 100 ms. */
const CALL_OPTIONS = { timeout: 300 };

class RaftServer implements Raft {
  readonly env: RaftEnv;
  readonly servers: readonly NodeId[];
  readonly machine: StateMachine;
  readonly options: RaftOptions;
  // ---- Persistent state on all servers (Figure 2) ----
  currentTerm: Term = 0;
  votedFor: NodeId | null = null;
  log: Log = emptyLog;
  // ---- Volatile state on all servers (B3) ----
  commitIndex: Index = 0;
  lastApplied: Index = 0;
  // ---- The role and the election timer ----
  role: Role = 'follower';
  electionDeadline: Millis = 0;
  heardLeaderAt: Millis = -Infinity;
  // ---- Volatile state on leaders ----
  progress = new Map<NodeId, Progress>();
  /** The leadership transfer in progress, if any. */
  transfer: { to: NodeId } | undefined;

  constructor(
    env: RaftEnv,
    servers: readonly NodeId[],
    machine: StateMachine,
    options: RaftOptions,
  ) {
    this.env = env;
    this.servers = servers;
    this.machine = machine;
    this.options = options;
    this.currentTerm = env.disk.load('currentTerm') ?? 0;
    this.votedFor = env.disk.load('votedFor') ?? null;
    this.log = env.disk.load('log') ?? emptyLog;
    const snapshot = env.disk.load('snapshot');
    if (snapshot !== undefined) {
      this.log = besideSnapshot(this.log, snapshot);
      this.restore(snapshot);
    }
  }

  start(): this {
    const { rpc } = this.env;
    rpc.handle('RequestVote', (args) => this.onRequestVote(args));
    rpc.handle('AppendEntries', (args) => this.onAppendEntries(args));
    rpc.handle('InstallSnapshot', (args) => this.onInstallSnapshot(args));
    rpc.handle('PreVote', (args) => this.onPreVote(args));
    rpc.handle('TimeoutNow', (args) => this.onTimeoutNow(args));
    this.resetElectionTimer();
    this.env.spawn('election timer', () => this.runElectionTimer());
    return this;
  }

  // ---- RPC handlers. A handler without `await` is atomic ----

  /** A1: adopt a newer term, then reply. A2: step down. A4: save before replying. */
  onRequestVote(args: RequestVoteArgs): RequestVoteReply {
    this.observeTerm(args.term);
    const voteGranted = mayGrantVote(this, args) && isUpToDate(args, this.logEnd());
    if (voteGranted) {
      this.setBallot(this.currentTerm, args.candidateId);
      this.resetElectionTimer();
    }
    return { term: this.currentTerm, voteGranted };
  }

  /** A2: handle heartbeats. A3: check the term. B1: append entries. B3: commit. */
  onAppendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    this.observeTerm(args.term);
    if (args.term < this.currentTerm) return { term: this.currentTerm, success: false };
    this.followLeader();
    if (!matches(this.log, args)) {
      const hint = conflictHint(this.log, args.prevLogIndex);
      return { term: this.currentTerm, success: false, ...hint };
    }
    this.saveLog(merged(this.log, args.prevLogIndex, args.entries));
    const lastNew = args.prevLogIndex + args.entries.length;
    this.commitIndex = followerCommit(this.commitIndex, args.leaderCommit, lastNew);
    this.applyCommitted();
    return { term: this.currentTerm, success: true };
  }

  /** D2. */
  onInstallSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {
    const { term, leaderId, ...snapshot } = args;
    this.observeTerm(term);
    if (term < this.currentTerm) return { term: this.currentTerm };
    this.followLeader();
    if (snapshot.lastIncludedIndex > this.commitIndex) {
      this.saveSnapshot(snapshot, besideSnapshot(this.log, snapshot));
      this.restore(snapshot);
    }
    return { term: this.currentTerm };
  }

  // ---- Methods that the service calls ----

  /** B2. */
  propose(command: Command): Proposed | undefined {
    if (this.role !== 'leader' || this.transfer !== undefined) return undefined;
    this.saveLog(append(this.log, [{ term: this.currentTerm, command }]));
    return { index: lastIndex(this.log), term: this.currentTerm };
  }

  /** A2. */
  status(): { term: Term; isLeader: boolean } {
    return { term: this.currentTerm, isLeader: this.role === 'leader' };
  }

  /** D1. */
  snapshot(index: Index, data: Snapshot['data']): void {
    if (index <= this.log.lastIncludedIndex) return;
    const log = compact(this.log, index);
    const { lastIncludedIndex, lastIncludedTerm } = log;
    const snapshot: Snapshot = { lastIncludedIndex, lastIncludedTerm, data };
    if (this.options.membership) snapshot.servers = this.configuration(index).servers;
    this.saveSnapshot(snapshot, log);
  }

  // ---- Terms and votes ----

  /** Adopts `term` if it is newer than ours. */
  observeTerm(term: Term): void {
    if (term <= this.currentTerm) return;
    this.setBallot(term, null);
    this.stepDown();
  }

  stepDown(): void {
    // A leader's deadline could be about to expire.
    if (this.role === 'leader') this.resetElectionTimer();
    this.role = 'follower';
    this.transfer = undefined;
  }

  /** Called for each request from the leader of the current term. */
  followLeader(): void {
    this.heardLeaderAt = this.env.now();
    this.role = 'follower';
    this.resetElectionTimer();
  }

  /** Every change to the term or the vote goes through this method. */
  setBallot(currentTerm: Term, votedFor: NodeId | null): void {
    if (currentTerm === this.currentTerm && votedFor === this.votedFor) return;
    this.currentTerm = currentTerm;
    this.votedFor = votedFor;
    this.env.disk.save({ currentTerm, votedFor });
  }

  logEnd(): LogEnd {
    return { lastLogIndex: lastIndex(this.log), lastLogTerm: lastTerm(this.log) };
  }

  // ---- Elections ----

  resetElectionTimer(): void {
    const spread = ELECTION_TIMEOUT_MAX - ELECTION_TIMEOUT_MIN;
    this.electionDeadline = this.env.now() + ELECTION_TIMEOUT_MIN + this.env.random() * spread;
  }

  async runElectionTimer(): Promise<void> {
    while (true) {
      const deadline = this.electionDeadline;
      await this.env.sleep(deadline - this.env.now());
      if (this.electionDeadline !== deadline) continue;
      this.resetElectionTimer();
      if (this.role === 'leader' || this.isOutsider()) continue;
      if (this.options.preVote) this.startPreVote();
      else this.startElection();
    }
  }

  startElection(): void {
    this.role = 'candidate';
    this.setBallot(this.currentTerm + 1, this.env.id);
    this.resetElectionTimer();
    const voters = new Set([this.env.id]);
    const args = { term: this.currentTerm, candidateId: this.env.id, ...this.logEnd() };
    for (const peer of this.peers()) {
      this.env.spawn('request vote', () => this.requestVote(peer, args, voters));
    }
  }

  peers(): NodeId[] {
    return this.configuration().servers.filter((server) => server !== this.env.id);
  }

  async requestVote(peer: NodeId, args: RequestVoteArgs, voters: Set<NodeId>): Promise<void> {
    const reply = await this.env.rpc.call(peer, 'RequestVote', args, CALL_OPTIONS);
    if (reply === undefined) return;
    this.observeTerm(reply.term);
    if (!this.isStill('candidate', args.term) || !reply.voteGranted) return;
    voters.add(peer);
    if (this.isQuorum(voters)) this.becomeLeader();
  }

  /** Whether work that began in this role and term is still wanted after an `await`. */
  isStill(role: Role, term: Term): boolean {
    return this.role === role && this.currentTerm === term;
  }

  isQuorum(supporters: ReadonlySet<NodeId>): boolean {
    const { servers } = this.configuration();
    const count = servers.filter((server) => supporters.has(server)).length;
    return isMajority(count, servers.length);
  }

  // ---- The leader ----

  becomeLeader(): void {
    this.role = 'leader';
    this.progress.clear();
    this.updateFollowers();
    this.env.spawn('heartbeats', () => this.runHeartbeats(this.currentTerm));
  }

  async runHeartbeats(term: Term): Promise<void> {
    while (this.isStill('leader', term)) {
      for (const [peer, progress] of this.progress) {
        this.env.spawn('replicate', () => this.replicate(peer, progress));
      }
      await this.env.sleep(HEARTBEAT_INTERVAL);
    }
  }

  /** Sends a follower what it is missing, or a heartbeat, and handles the reply. */
  async replicate(peer: NodeId, progress: Progress): Promise<void> {
    if (progress.nextIndex <= this.log.lastIncludedIndex) return this.sendSnapshot(peer, progress);
    const args = this.appendEntriesArgs(progress.nextIndex);
    const reply = await this.env.rpc.call(peer, 'AppendEntries', args, CALL_OPTIONS);
    if (reply === undefined) return;
    this.observeTerm(reply.term);
    if (!this.isStill('leader', args.term)) return;
    if (reply.success) {
      this.recordMatch(progress, args.prevLogIndex + args.entries.length);
      await this.handOverIfReady(peer, progress);
      return;
    }
    const guess = indexFromHint(this.log, args.prevLogIndex, reply);
    const nextIndex = Math.max(guess, progress.matchIndex + 1);
    // A late rejection may tell us nothing new.
    if (nextIndex >= progress.nextIndex) return;
    progress.nextIndex = nextIndex;
    await this.replicate(peer, progress);
  }

  appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
    const prevLogIndex = nextIndex - 1;
    const prevLogTerm = termAt(this.log, prevLogIndex);
    if (prevLogTerm === undefined) throw new Error('nextIndex is outside the log');
    return {
      term: this.currentTerm,
      leaderId: this.env.id,
      prevLogIndex,
      prevLogTerm,
      entries: entriesFrom(this.log, nextIndex, MAX_ENTRIES),
      leaderCommit: this.commitIndex,
    };
  }

  /** Records that a follower's log matches ours up to `index`. Replies can arrive in any order. */
  recordMatch(progress: Progress, index: Index): void {
    progress.matchIndex = Math.max(progress.matchIndex, index);
    progress.nextIndex = Math.max(progress.nextIndex, index + 1);
    this.advanceCommit();
  }

  advanceCommit(): void {
    const matchIndexes = this.configuration().servers.map((server) => this.matchIndexOf(server));
    const index = majorityIndex(matchIndexes);
    if (index <= this.commitIndex || !mayCommit(this.log, index, this.currentTerm)) return;
    this.commitIndex = index;
    this.applyCommitted();
    if (this.isOutsider()) this.stepDown();
  }

  matchIndexOf(server: NodeId): Index {
    if (server === this.env.id) return lastIndex(this.log);
    return this.progress.get(server)?.matchIndex ?? 0;
  }

  // ---- The log ----

  /** Replaces the log, on disk and in memory. */
  saveLog(log: Log): void {
    if (log === this.log) return;
    this.env.disk.save({ log });
    // Building on the disk's own copy keeps the next save cheap.
    this.log = this.env.disk.load('log') ?? emptyLog;
  }

  applyCommitted(): void {
    while (this.lastApplied < this.commitIndex) {
      this.lastApplied += 1;
      const entry = entryAt(this.log, this.lastApplied);
      if (entry === undefined) throw new Error('a committed entry is missing from the log');
      this.machine.apply(this.lastApplied, entry.command);
    }
  }

  // ---- Snapshots ----

  /** Saves a snapshot and the log that follows it atomically. */
  saveSnapshot(snapshot: Snapshot, log: Log): void {
    this.env.disk.save({ snapshot, log });
    this.log = this.env.disk.load('log') ?? emptyLog;
  }

  restore(snapshot: Snapshot): void {
    this.commitIndex = snapshot.lastIncludedIndex;
    this.lastApplied = snapshot.lastIncludedIndex;
    this.machine.restore(snapshot);
  }

  async sendSnapshot(peer: NodeId, progress: Progress): Promise<void> {
    const snapshot = this.env.disk.load('snapshot');
    if (snapshot === undefined) throw new Error('the log was compacted without a snapshot');
    const args = { term: this.currentTerm, leaderId: this.env.id, ...snapshot };
    const reply = await this.env.rpc.call(peer, 'InstallSnapshot', args, CALL_OPTIONS);
    if (reply === undefined) return;
    this.observeTerm(reply.term);
    if (!this.isStill('leader', args.term)) return;
    this.recordMatch(progress, snapshot.lastIncludedIndex);
    await this.handOverIfReady(peer, progress);
  }

  // ---- Pre-vote (dissertation §9.6) ----

  /** Says whether the sender should start an election. Changes nothing on this server. */
  onPreVote(args: RequestVoteArgs): RequestVoteReply {
    const silence = this.env.now() - this.heardLeaderAt;
    const hasLeader = this.role === 'leader' || silence < ELECTION_TIMEOUT_MIN;
    const isEligible = args.term > this.currentTerm && isUpToDate(args, this.logEnd());
    return { term: this.currentTerm, voteGranted: isEligible && !hasLeader };
  }

  startPreVote(): void {
    const voters = new Set([this.env.id]);
    const args = { term: this.currentTerm + 1, candidateId: this.env.id, ...this.logEnd() };
    for (const peer of this.peers()) {
      this.env.spawn('request pre-vote', () => this.requestPreVote(peer, args, voters));
    }
  }

  async requestPreVote(peer: NodeId, args: RequestVoteArgs, voters: Set<NodeId>): Promise<void> {
    const { role, currentTerm, heardLeaderAt } = this;
    const reply = await this.env.rpc.call(peer, 'PreVote', args, CALL_OPTIONS);
    if (reply === undefined) return;
    this.observeTerm(reply.term);
    if (!this.isStill(role, currentTerm) || this.heardLeaderAt !== heardLeaderAt) return;
    if (!reply.voteGranted) return;
    voters.add(peer);
    if (this.isQuorum(voters)) this.startElection();
  }

  // ---- Leadership transfer (dissertation §3.10) ----

  transferLeadership(to: NodeId): void {
    if (this.role !== 'leader' || !this.peers().includes(to)) return;
    const transfer = { to };
    this.transfer = transfer;
    this.env.spawn('abort transfer', async () => {
      await this.env.sleep(ELECTION_TIMEOUT_MAX);
      if (this.transfer === transfer) this.transfer = undefined;
    });
  }

  /** Tells `peer` to start an election if it is the successor and has the whole log. */
  async handOverIfReady(peer: NodeId, progress: Progress): Promise<void> {
    if (this.transfer?.to !== peer || progress.matchIndex < lastIndex(this.log)) return;
    const args = { term: this.currentTerm, leaderId: this.env.id };
    const reply = await this.env.rpc.call(peer, 'TimeoutNow', args, CALL_OPTIONS);
    if (reply !== undefined) this.observeTerm(reply.term);
  }

  onTimeoutNow(args: TimeoutNowArgs): TimeoutNowReply {
    this.observeTerm(args.term);
    if (args.term === this.currentTerm) this.startElection();
    return { term: this.currentTerm };
  }

  // ---- Reads (dissertation §6.4) ----

  async readIndex(): Promise<Index | undefined> {
    if (this.role !== 'leader' || !this.hasCommittedInTerm()) return undefined;
    const index = this.commitIndex;
    const confirmed = new Set([this.env.id]);
    const { promise, resolve } = deferred<Index | undefined>();
    for (const peer of this.peers()) {
      this.env.spawn('confirm read', async () => {
        if (!(await this.confirmLeadership(peer))) return;
        confirmed.add(peer);
        if (this.isQuorum(confirmed)) resolve(index);
      });
    }
    this.env.spawn('read deadline', async () => {
      await this.env.sleep(ELECTION_TIMEOUT_MAX);
      resolve(undefined);
    });
    return promise;
  }

  hasCommittedInTerm(): boolean {
    return termAt(this.log, this.commitIndex) === this.currentTerm;
  }

  /** Sends a new heartbeat, and returns whether `peer` still accepts this server as its leader. */
  async confirmLeadership(peer: NodeId): Promise<boolean> {
    const args = this.appendEntriesArgs(lastIndex(this.log) + 1);
    const reply = await this.env.rpc.call(peer, 'AppendEntries', args, CALL_OPTIONS);
    if (reply === undefined) return false;
    this.observeTerm(reply.term);
    return this.isStill('leader', args.term);
  }

  // ---- Membership (dissertation §4.1 and §4.2) ----

  /** The configuration as of `index`, whether or not it is committed. */
  configuration(index: Index = lastIndex(this.log)): IndexedConfiguration {
    if (!this.options.membership) return { servers: this.servers, index: 0 };
    const base = this.env.disk.load('snapshot')?.servers ?? this.servers;
    return newestConfiguration(this.log, base, index);
  }

  changeServers(servers: readonly NodeId[]): Proposed | undefined {
    if (this.role !== 'leader' || !this.hasCommittedInTerm()) return undefined;
    const newest = this.configuration();
    if (newest.index > this.commitIndex || !differsByOne(newest.servers, servers)) return undefined;
    const proposed = this.propose({ servers });
    this.updateFollowers();
    return proposed;
  }

  /** Stops replicating to removed servers, and starts replicating to new ones. */
  updateFollowers(): void {
    const peers = this.peers();
    for (const peer of this.progress.keys()) {
      if (!peers.includes(peer)) this.progress.delete(peer);
    }
    for (const peer of peers) {
      if (this.progress.has(peer)) continue;
      this.progress.set(peer, { nextIndex: lastIndex(this.log) + 1, matchIndex: 0 });
    }
  }

  /** Whether the newest configuration is committed and doesn't include this server. */
  isOutsider(): boolean {
    const { servers, index } = this.configuration();
    return index <= this.commitIndex && !servers.includes(this.env.id);
  }
}

export const createRaft: CreateRaft = (env, servers, machine, options) => {
  return new RaftServer(env, servers, machine, options).start();
};
