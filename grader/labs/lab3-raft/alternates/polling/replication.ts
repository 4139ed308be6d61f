/** One request from a leader to a follower, and its reply. */
import type { NodeId } from '#harness';
import { MAX_ENTRIES, type Index } from '../../../../../labs/lab3-raft/types.ts';
import type { State } from './state.ts';

export const CALL_OPTIONS = { timeout: 300 };

function recordMatch(rf: State, peer: NodeId, index: Index): void {
  const matchIndex = Math.max(rf.matchIndex.get(peer) ?? 0, index);
  rf.matchIndex.set(peer, matchIndex);
  rf.nextIndex.set(peer, Math.max(rf.nextIndex.get(peer) ?? 1, matchIndex + 1));
}

async function sendSnapshot(rf: State, peer: NodeId): Promise<void> {
  const snapshot = rf.env.disk.load('snapshot');
  if (!snapshot) throw new Error('the log is trimmed, but the disk has no snapshot');
  const args = { ...snapshot, term: rf.currentTerm, leaderId: rf.env.id };
  const reply = await rf.env.rpc.call(peer, 'InstallSnapshot', args, CALL_OPTIONS);
  if (!reply) return;
  rf.observeTerm(reply.term);
  if (rf.isStill('leader', args.term)) recordMatch(rf, peer, snapshot.lastIncludedIndex);
}

/** Sends a follower what it lacks, and backs up until the follower accepts it or falls silent. */
export async function replicate(rf: State, peer: NodeId): Promise<void> {
  const prevLogIndex = (rf.nextIndex.get(peer) ?? 1) - 1;
  const prevLogTerm = rf.termAt(prevLogIndex);
  if (prevLogTerm === undefined) return sendSnapshot(rf, peer);

  const { currentTerm: term, commitIndex: leaderCommit, env } = rf;
  const entries = rf.entriesAfter(prevLogIndex).slice(0, MAX_ENTRIES);
  const args = { term, leaderId: env.id, prevLogIndex, prevLogTerm, entries, leaderCommit };
  const reply = await env.rpc.call(peer, 'AppendEntries', args, CALL_OPTIONS);
  if (!reply) return;
  rf.observeTerm(reply.term);
  if (!rf.isStill('leader', term)) return;
  if (reply.success) return recordMatch(rf, peer, prevLogIndex + entries.length);

  const hint = reply.conflictIndex ?? prevLogIndex;
  const nextIndex = Math.max(hint, (rf.matchIndex.get(peer) ?? 0) + 1);
  if (nextIndex >= (rf.nextIndex.get(peer) ?? 1)) return;
  rf.nextIndex.set(peer, nextIndex);
  return replicate(rf, peer);
}
