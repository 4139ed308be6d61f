/** Tracks what a leader has sent to each follower, and what the follower has acknowledged. */
import type { EventOf, NodeId } from '#harness';
import type { Index, Term } from '../../../labs/lab3-raft/types.ts';
import type { CardLine } from '../../viewer/lab-view.ts';
import { parseReply, parseRequest } from './story/wire.ts';

type Follower = {
  /** Where the leader's last request began, as in "from 5". */
  readonly sent: string;
  /** The highest index that the follower has acknowledged, in a reply that reached the leader. */
  readonly acknowledged: Index;
  /** Pending requests that go beyond that index, each with the last index that it covers. */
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
  const { acknowledged = 0, open = [] } = before ?? {};
  const { lastIncludedIndex, prevLogIndex, entries } = {
    lastIncludedIndex: 0,
    prevLogIndex: 0,
    entries: [],
    ...request.args,
  };
  const isSnapshot = request.method === 'InstallSnapshot';
  const end = isSnapshot ? lastIncludedIndex : prevLogIndex + entries.length;
  const sent = isSnapshot ? `snapshot ${end}` : `from ${prevLogIndex + 1}`;
  const isNews = end > acknowledged;
  if (before?.sent === sent && !isNews) return followers;
  const stillOpen = isNews ? [...open, [request.call, end] as const].slice(-MAX_OPEN) : open;
  return { ...followers, [event.to]: { sent, acknowledged, open: stillOpen } };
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
  if (end <= before.acknowledged) return followers;
  const open = before.open.filter(([, other]) => other > end);
  return { ...followers, [from]: { ...before, acknowledged: end, open } };
}

export function describeFollowers(followers: Followers): CardLine[] {
  const all = Object.entries(followers);
  const sent = all.map(([node, follower]) => ({ text: `${node} ${follower.sent}` }));
  const acknowledged = all.flatMap(([node, follower]) =>
    follower.acknowledged > 0 ? { text: `${node} up to ${follower.acknowledged}` } : [],
  );
  return [
    { name: 'last sent', chips: sent },
    { name: 'acknowledged', chips: acknowledged },
  ].filter(({ chips }) => chips.length > 0);
}
