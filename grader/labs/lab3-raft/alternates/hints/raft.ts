/** A Raft that does what the assignment and its deepest hints say, and nothing more. */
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
type Progress = { nextIndex: Index; matchIndex: Index };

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
  role: Role = 'follower';
  electionDeadline: Millis = 0;
  progress = new Map<NodeId, Progress>();
  heardLeaderAt: Millis = -Infinity;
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

  onRequestVote(args: RequestVoteArgs): RequestVoteReply {
    this.observeTerm(args.term);
    const voteGranted = mayGrantVote(this, args) && isUpToDate(args, this.logEnd());
    if (voteGranted) {
      this.saveBallot(this.currentTerm, args.candidateId);
      this.resetElectionTimer();
    }
    return { term: this.currentTerm, voteGranted };
  }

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

  propose(command: Command): Proposed | undefined {
    if (this.role !== 'leader' || this.transfer !== undefined) return undefined;
    this.saveLog(append(this.log, [{ term: this.currentTerm, command }]));
    this.updateFollowers();
    return { index: lastIndex(this.log), term: this.currentTerm };
  }

  status(): { term: Term; isLeader: boolean } {
    return { term: this.currentTerm, isLeader: this.role === 'leader' };
  }

  snapshot(index: Index, data: Snapshot['data']): void {
    if (index <= this.log.lastIncludedIndex) return;
    const log = compact(this.log, index);
    const { lastIncludedIndex, lastIncludedTerm } = log;
    const members = this.options.membership ? { servers: this.configuration(index).servers } : {};
    this.saveSnapshot({ lastIncludedIndex, lastIncludedTerm, data, ...members }, log);
  }

  logEnd(): LogEnd {
    return { lastLogIndex: lastIndex(this.log), lastLogTerm: lastTerm(this.log) };
  }

  peers(): NodeId[] {
    return this.configuration().servers.filter((server) => server !== this.env.id);
  }

  // ---- Persistence ----

  saveBallot(currentTerm: Term, votedFor: NodeId | null): void {
    if (currentTerm === this.currentTerm && votedFor === this.votedFor) return;
    this.currentTerm = currentTerm;
    this.votedFor = votedFor;
    this.env.disk.save({ currentTerm, votedFor });
  }

  saveLog(log: Log): void {
    if (log === this.log) return;
    this.env.disk.save({ log });
    this.log = this.env.disk.load('log') as Log;
  }

  saveSnapshot(snapshot: Snapshot, log: Log): void {
    this.env.disk.save({ snapshot, log });
    this.log = this.env.disk.load('log') as Log;
  }

  // ---- Terms ----

  observeTerm(term: Term): void {
    if (term <= this.currentTerm) return;
    this.saveBallot(term, null);
    this.stepDown();
  }

  stepDown(): void {
    if (this.role === 'leader') this.resetElectionTimer();
    this.role = 'follower';
    this.transfer = undefined;
  }

  followLeader(): void {
    this.heardLeaderAt = this.env.now();
    this.role = 'follower';
    this.resetElectionTimer();
  }

  isStill(role: Role, term: Term): boolean {
    return this.role === role && this.currentTerm === term;
  }

  // ---- Elections ----

  resetElectionTimer(): void {
    const spread = ELECTION_TIMEOUT_MAX - ELECTION_TIMEOUT_MIN;
    this.electionDeadline = this.env.now() + ELECTION_TIMEOUT_MIN + this.env.random() * spread;
  }

  async runElectionTimer(): Promise<void> {
    for (;;) {
      const deadline = this.electionDeadline;
      await this.env.sleep(deadline - this.env.now());
      if (this.electionDeadline !== deadline) continue;
      this.resetElectionTimer();
      if (this.role === 'leader') continue;
      if (this.options.preVote) this.startPreVote();
      else this.startElection();
    }
  }

  startElection(): void {
    this.role = 'candidate';
    this.saveBallot(this.currentTerm + 1, this.env.id);
    this.resetElectionTimer();
    const voters = new Set<NodeId>([this.env.id]);
    const args = { term: this.currentTerm, candidateId: this.env.id, ...this.logEnd() };
    for (const peer of this.peers()) {
      this.env.spawn('request vote', () => this.requestVote(peer, args, voters));
    }
  }

  async requestVote(peer: NodeId, args: RequestVoteArgs, voters: Set<NodeId>): Promise<void> {
    const reply = await this.env.rpc.call(peer, 'RequestVote', args, CALL_OPTIONS);
    if (reply === undefined) return;
    this.observeTerm(reply.term);
    if (!this.isStill('candidate', args.term) || !reply.voteGranted) return;
    voters.add(peer);
    if (this.isQuorum(voters)) this.becomeLeader();
  }

  becomeLeader(): void {
    this.role = 'leader';
    this.progress = new Map();
    this.updateFollowers();
    this.env.spawn('heartbeats', () => this.runHeartbeats(this.currentTerm));
  }

  // ---- Replication ----

  async runHeartbeats(term: Term): Promise<void> {
    while (this.isStill('leader', term)) {
      for (const [peer, progress] of this.progress) {
        this.env.spawn('replicate', () => this.replicate(peer, progress));
      }
      await this.env.sleep(HEARTBEAT_INTERVAL);
    }
  }

  async replicate(peer: NodeId, progress: Progress): Promise<void> {
    if (progress.nextIndex <= this.log.lastIncludedIndex) return this.sendSnapshot(peer, progress);
    const prevLogIndex = progress.nextIndex - 1;
    const args: AppendEntriesArgs = {
      term: this.currentTerm,
      leaderId: this.env.id,
      prevLogIndex,
      prevLogTerm: termAt(this.log, prevLogIndex) as number,
      entries: entriesFrom(this.log, progress.nextIndex, MAX_ENTRIES),
      leaderCommit: this.commitIndex,
    };
    const reply = await this.env.rpc.call(peer, 'AppendEntries', args, CALL_OPTIONS);
    if (reply === undefined) return;
    this.observeTerm(reply.term);
    if (!this.isStill('leader', args.term)) return;
    if (reply.success) {
      this.recordMatch(peer, progress, prevLogIndex + args.entries.length);
      return;
    }
    const before = progress.nextIndex;
    const hinted = Math.min(indexFromHint(this.log, reply), prevLogIndex, before);
    progress.nextIndex = Math.max(hinted, progress.matchIndex + 1);
    if (progress.nextIndex < before) await this.replicate(peer, progress);
  }

  async sendSnapshot(peer: NodeId, progress: Progress): Promise<void> {
    const snapshot = this.env.disk.load('snapshot') as Snapshot;
    const args = { term: this.currentTerm, leaderId: this.env.id, ...snapshot };
    const reply = await this.env.rpc.call(peer, 'InstallSnapshot', args, CALL_OPTIONS);
    if (reply === undefined) return;
    this.observeTerm(reply.term);
    if (!this.isStill('leader', args.term)) return;
    this.recordMatch(peer, progress, snapshot.lastIncludedIndex);
  }

  recordMatch(peer: NodeId, progress: Progress, index: Index): void {
    progress.matchIndex = Math.max(progress.matchIndex, index);
    progress.nextIndex = Math.max(progress.nextIndex, index + 1);
    this.advanceCommit();
    if (this.transfer?.to === peer && progress.matchIndex === lastIndex(this.log)) {
      this.env.spawn('timeout now', () => this.sendTimeoutNow(peer));
    }
  }

  advanceCommit(): void {
    const matchIndexes = this.configuration().servers.map((server) =>
      server === this.env.id ? lastIndex(this.log) : (this.progress.get(server)?.matchIndex ?? 0),
    );
    const index = majorityIndex(matchIndexes);
    if (index <= this.commitIndex || !mayCommit(this.log, index, this.currentTerm)) return;
    this.commitIndex = index;
    this.applyCommitted();
    const newest = this.configuration();
    if (newest.index <= index && !newest.servers.includes(this.env.id)) this.stepDown();
  }

  applyCommitted(): void {
    while (this.lastApplied < this.commitIndex) {
      this.lastApplied += 1;
      this.machine.apply(this.lastApplied, entryAt(this.log, this.lastApplied)?.command ?? null);
    }
  }

  restore(snapshot: Snapshot): void {
    this.machine.restore(snapshot);
    this.commitIndex = snapshot.lastIncludedIndex;
    this.lastApplied = snapshot.lastIncludedIndex;
  }

  // ---- Pre-vote ----

  onPreVote(args: RequestVoteArgs): RequestVoteReply {
    const isLed =
      this.role === 'leader' || this.env.now() - this.heardLeaderAt < ELECTION_TIMEOUT_MIN;
    const voteGranted = !isLed && args.term > this.currentTerm && isUpToDate(args, this.logEnd());
    return { term: this.currentTerm, voteGranted };
  }

  startPreVote(): void {
    const voters = new Set<NodeId>([this.env.id]);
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

  // ---- Leadership transfer ----

  transferLeadership(to: NodeId): void {
    if (this.role !== 'leader' || !this.peers().includes(to)) return;
    const transfer = { to };
    this.transfer = transfer;
    this.env.spawn('abort transfer', async () => {
      await this.env.sleep(ELECTION_TIMEOUT_MAX);
      if (this.transfer === transfer) this.transfer = undefined;
    });
  }

  async sendTimeoutNow(peer: NodeId): Promise<void> {
    const args = { term: this.currentTerm, leaderId: this.env.id };
    const reply = await this.env.rpc.call(peer, 'TimeoutNow', args, CALL_OPTIONS);
    if (reply !== undefined) this.observeTerm(reply.term);
  }

  onTimeoutNow(args: TimeoutNowArgs): TimeoutNowReply {
    this.observeTerm(args.term);
    if (args.term === this.currentTerm) this.startElection();
    return { term: this.currentTerm };
  }

  // ---- Reads ----

  async readIndex(): Promise<Index | undefined> {
    if (this.role !== 'leader' || !this.hasCommittedInTerm()) return undefined;
    const index = this.commitIndex;
    const confirmed = new Set<NodeId>([this.env.id]);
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

  async confirmLeadership(peer: NodeId): Promise<boolean> {
    const args: AppendEntriesArgs = {
      term: this.currentTerm,
      leaderId: this.env.id,
      prevLogIndex: lastIndex(this.log),
      prevLogTerm: lastTerm(this.log),
      entries: [],
      leaderCommit: this.commitIndex,
    };
    const reply = await this.env.rpc.call(peer, 'AppendEntries', args, CALL_OPTIONS);
    if (reply === undefined) return false;
    this.observeTerm(reply.term);
    return this.isStill('leader', args.term);
  }

  // ---- Membership ----

  changeServers(servers: readonly NodeId[]): Proposed | undefined {
    if (this.role !== 'leader' || !this.hasCommittedInTerm()) return undefined;
    const newest = this.configuration();
    if (newest.index > this.commitIndex || !differsByOne(newest.servers, servers)) return undefined;
    return this.propose({ servers });
  }

  configuration(upTo: Index = lastIndex(this.log)): IndexedConfiguration {
    if (!this.options.membership) return { servers: this.servers, index: 0 };
    const base = this.env.disk.load('snapshot')?.servers ?? this.servers;
    return newestConfiguration(this.log, base, upTo);
  }

  isQuorum(supporters: ReadonlySet<NodeId>): boolean {
    const { servers } = this.configuration();
    return isMajority(servers.filter((server) => supporters.has(server)).length, servers.length);
  }

  updateFollowers(): void {
    const fresh: Progress = { nextIndex: lastIndex(this.log) + 1, matchIndex: 0 };
    this.progress = new Map(
      this.peers().map((peer) => [peer, this.progress.get(peer) ?? { ...fresh }]),
    );
  }
}

export const createRaft: CreateRaft = (env, servers, machine, options) => {
  return new RaftServer(env, servers, machine, options).start();
};
