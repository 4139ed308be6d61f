/**
 * Raft in the style of a Go solution without channels or condition variables. Each job has a loop
 * that sleeps, and then looks at the shared state. Nothing ever wakes a loop early.
 */
import type { Millis, NodeId } from '#harness';
import {
  HEARTBEAT_INTERVAL,
  type CreateRaft,
  type StateMachine,
} from '../../../../../labs/lab3-raft/types.ts';
import { onAppendEntries, onInstallSnapshot, onRequestVote } from './handlers.ts';
import { CALL_OPTIONS, replicate } from './replication.ts';
import { State } from './state.ts';

/** How long each loop sleeps. */
type Periods = Record<'ticker' | 'tally' | 'sender' | 'committer' | 'applier', Millis>;

async function ticker(rf: State, periods: Periods): Promise<void> {
  for (;;) {
    await rf.env.sleep(periods.ticker);
    if (rf.role !== 'leader' && rf.env.now() >= rf.electionDeadline) startElection(rf, periods);
  }
}

function startElection(rf: State, periods: Periods): void {
  const { env } = rf;
  const term = rf.currentTerm + 1;
  rf.role = 'candidate';
  rf.saveVote(term, env.id);
  rf.resetElectionTimer();

  const args = { term, candidateId: env.id, lastLogIndex: rf.lastIndex, lastLogTerm: rf.lastTerm };
  let votes = 1;
  for (const peer of rf.peers)
    env.spawn('RequestVote', async () => {
      const reply = await env.rpc.call(peer, 'RequestVote', args, CALL_OPTIONS);
      if (reply) rf.observeTerm(reply.term);
      if (reply?.voteGranted) votes++;
    });

  env.spawn('tally', async () => {
    const isElected = (): boolean => votes >= rf.majority;
    while (rf.isStill('candidate', term) && !isElected()) await env.sleep(periods.tally);
    if (rf.isStill('candidate', term)) becomeLeader(rf, periods);
  });
}

function becomeLeader(rf: State, periods: Periods): void {
  rf.role = 'leader';
  rf.nextIndex = new Map(rf.peers.map((peer) => [peer, rf.lastIndex + 1]));
  rf.matchIndex = new Map(rf.peers.map((peer) => [peer, 0]));
  for (const peer of rf.peers) rf.env.spawn('sender', () => sender(rf, peer, periods.sender));
  rf.env.spawn('committer', () => committer(rf, periods.committer));
}

/** Sends a request when a heartbeat is due, or when the follower is idle and lacks entries. */
async function sender(rf: State, peer: NodeId, period: Millis): Promise<void> {
  const { env, currentTerm: term } = rf;
  let sentAt = -Infinity;
  let openCalls = 0;
  for (; rf.isStill('leader', term); await env.sleep(period)) {
    const isHeartbeatDue = env.now() + period > sentAt + HEARTBEAT_INTERVAL;
    const isBehind = (rf.nextIndex.get(peer) ?? 1) <= rf.lastIndex;
    if (!isHeartbeatDue && !(isBehind && openCalls === 0)) continue;
    sentAt = env.now();
    openCalls++;
    void replicate(rf, peer).finally(() => openCalls--);
  }
}

async function committer(rf: State, period: Millis): Promise<void> {
  const term = rf.currentTerm;
  for (; rf.isStill('leader', term); await rf.env.sleep(period)) {
    const stored = [rf.lastIndex, ...rf.matchIndex.values()].toSorted((a, b) => b - a);
    const index = stored[rf.majority - 1] ?? 0;
    if (index > rf.commitIndex && rf.termAt(index) === term) rf.commitIndex = index;
  }
}

async function applier(rf: State, machine: StateMachine, period: Millis): Promise<void> {
  for (;;) {
    await rf.env.sleep(period);
    if (rf.pendingSnapshot) {
      rf.lastApplied = rf.pendingSnapshot.lastIncludedIndex;
      machine.restore(rf.pendingSnapshot);
      rf.pendingSnapshot = undefined;
    }
    while (rf.lastApplied < rf.commitIndex) {
      const entry = rf.entryAt(++rf.lastApplied);
      if (!entry) throw new Error('a committed entry is not in the log');
      machine.apply(rf.lastApplied, entry.command);
    }
  }
}

export const createPollingRaft =
  (periods: Periods): CreateRaft =>
  (env, servers, machine) => {
    const rf = new State(env, servers);
    env.rpc.handle('RequestVote', (args) => onRequestVote(rf, args));
    env.rpc.handle('AppendEntries', (args) => onAppendEntries(rf, args));
    env.rpc.handle('InstallSnapshot', (args) => onInstallSnapshot(rf, args));
    env.spawn('ticker', () => ticker(rf, periods));
    env.spawn('applier', () => applier(rf, machine, periods.applier));
    return {
      status: () => ({ term: rf.currentTerm, isLeader: rf.role === 'leader' }),
      propose(command) {
        if (rf.role !== 'leader') return undefined;
        rf.saveEntries(rf.lastIndex, [{ term: rf.currentTerm, command }]);
        return { index: rf.lastIndex, term: rf.currentTerm };
      },
      snapshot(index, data) {
        const lastIncludedTerm = rf.termAt(index);
        if (index <= rf.log.lastIncludedIndex || lastIncludedTerm === undefined) return;
        rf.saveSnapshot({ lastIncludedIndex: index, lastIncludedTerm, data });
      },
    };
  };

export const createRaft: CreateRaft = createPollingRaft({
  ticker: 23,
  tally: 9,
  sender: 11,
  committer: 170,
  applier: 310,
});
