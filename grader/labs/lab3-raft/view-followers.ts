/**
 * Tracks what a leader knows about its followers' logs. Programs store this however they like, so
 * it is inferred from their messages.
 */
import type { EventOf, NodeId } from '#harness';
import type { Index, Term } from '../../../labs/lab3-raft/types.ts';
import type { CardLine, Chip } from '../../viewer/lab-view.ts';
import { parseReply, parseRequest } from './story/wire.ts';

type Follower = {
  /** The highest index that the follower has acknowledged. */
  readonly matchIndex: Index;
  /** The index of the next entry to send to this follower. */
  readonly nextIndex: Index;
  /** Pending requests that would advance `matchIndex`, each with the last index it covers. */
  readonly open: readonly (readonly [call: number, end: Index])[];
};
export type Followers = { readonly [node: NodeId]: Follower };

/** Caps the pending requests per follower, since an unreachable one never answers any. */
const MAX_OPEN = 32;

/**
 * Updates `followers` for a request that the leader sends. Returns the same object if nothing
 * changes, as with most heartbeats.
 */
export function followRequest(followers: Followers, event: EventOf<'send'>): Followers {
  const request = parseRequest(event.message);
  if (!request || request.method === 'RequestVote') return followers;
  const before = followers[event.to];
  const { matchIndex = 0, open = [] } = before ?? {};
  const { lastIncludedIndex, prevLogIndex, entries } = {
    lastIncludedIndex: 0,
    prevLogIndex: 0,
    entries: [],
    ...request.args,
  };
  const isSnapshot = request.method === 'InstallSnapshot';
  const end = isSnapshot ? lastIncludedIndex : prevLogIndex + entries.length;
  const nextIndex = isSnapshot ? (before?.nextIndex ?? end) : prevLogIndex + 1;
  if (before?.nextIndex === nextIndex && end <= matchIndex) return followers;
  const isNews = end > matchIndex;
  const stillOpen = isNews ? [...open, [request.call, end] as const].slice(-MAX_OPEN) : open;
  return { ...followers, [event.to]: { matchIndex, nextIndex, open: stillOpen } };
}

/** Updates `followers` for a reply. Ignores replies whose term isn't the leader's `term`. */
export function followAnswer(
  followers: Followers,
  term: Term,
  { from, message }: EventOf<'deliver'>,
): Followers {
  const before = followers[from];
  const answer = parseReply(message);
  if (!before || !answer || answer.reply.term !== term) return followers;
  if (answer.method === 'AppendEntries' && !answer.reply.success) return followers;
  const [, end = 0] = before.open.find(([call]) => call === answer.call) ?? [];
  if (end <= before.matchIndex) return followers;
  const open = before.open.filter(([, other]) => other > end);
  const nextIndex = Math.max(before.nextIndex, end + 1);
  return { ...followers, [from]: { matchIndex: end, nextIndex, open } };
}

export function describeFollowers(followers: Followers): CardLine[] {
  const chips = Object.entries(followers).map(([node, { matchIndex, nextIndex }]): Chip => ({
    text: `${node} ${matchIndex}, ${nextIndex}`,
    title:
      `Inferred from messages: ${node} has acknowledged entries up to ${matchIndex} ` +
      `(matchIndex), and the leader sends from entry ${nextIndex} (nextIndex).`,
  }));
  return chips.length > 0 ? [{ name: 'matchIndex, nextIndex (inferred)', chips }] : [];
}
