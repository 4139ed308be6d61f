/**
 * Builds the hints in violation reports, from what a server had just done, received or failed to
 * save. They help to distinguish bugs that break the same rule, and never affect whether a rule is
 * broken.
 */
import type { Millis, NodeId } from '#harness';
import { formatMs } from '../../../../kit/values.ts';
import { ifTimed } from '../../../../kit/if-timed.ts';
import type { Index } from '../../../../../labs/lab3-raft/types.ts';
import { findNewestServers } from '../facts/configurations.ts';
import { describeLogEnd, describeRequest } from '../texts/descriptions.ts';
import type { DeliveredRequest } from '../facts/requests.ts';
import type { DurableSave, SentReply } from '../facts/run-watcher.ts';
import { isSameEntry, type LogView } from '../facts/server-disk.ts';
import type { ReceivedTerm, ObservedVote, ServerState } from '../facts/server-state.ts';

/** Names the message from which a server learned of a term. */
export function describeTermSource({ source }: ReceivedTerm): string {
  if ('reply' in source) return `${source.from}'s ${source.method} reply`;
  return `${source.request.method} from ${source.request.from}`;
}

/**
 * Describes the server's last term as leader or candidate, such as 'led term 3'. Returns undefined
 * if there is no such term since its restart, or if it hasn't received a newer one.
 */
function describeFormerRole(server: ServerState): string | undefined {
  const latest = server.receivedTerms.at(-1);
  if (!latest) return undefined;
  const { leadingTerm, campaigns } = server;
  const asked = Math.max(0, ...campaigns.keys());
  if (leadingTerm > 0 && leadingTerm < latest.term && leadingTerm >= asked)
    return `led term ${leadingTerm}`;
  return asked > 0 && asked < latest.term ? `was a candidate in term ${asked}` : undefined;
}

/** Describes the server's current or last save, to help explain why `cell` is out of date. */
export function describeOpenSave(server: ServerState, now: Millis, cell: string): string {
  const { openSaves, lastSavedAt, lastSavedCells } = server;
  if (openSaves > 0) return 'A save has started but not finished.';
  if (lastSavedAt === undefined) return `${server.id} has saved nothing since it started.`;
  const when =
    lastSavedAt === now ? 'just now' : ifTimed(`${formatMs(now - lastSavedAt)} ago`, 'earlier');
  const omission = cell in lastSavedCells ? '' : `, but didn't include "${cell}"`;
  return `No save is in progress; the last one finished ${when}${omission}.`;
}

/**
 * Returns a hint if `index` equals the server's last log index, commit index or last applied index,
 * since the program may have used the wrong variable. The hint begins with a space.
 */
export function describeIndexSource(
  { id, lastApplied, view, knowledge }: ServerState,
  index: Index,
): string {
  const names = [
    ...(index === view.lastIndex ? ['the last entry in its log'] : []),
    ...(index === knowledge.committed && index > lastApplied
      ? ['the last entry it knows to be committed']
      : []),
    ...(index === lastApplied && index < view.lastIndex ? ['the last entry it has applied'] : []),
  ];
  return names.length === 0 ? '' : ` For ${id}, ${index} is ${names.join(' and ')}.`;
}

/** Mentions earlier copies of a request that are still pending. Begins with a space. */
export function describePendingCopy(
  { pending }: ServerState,
  { request }: DeliveredRequest,
): string {
  const copies = [...pending.values()].filter(
    (one) =>
      one.request.from === request.from &&
      one.request.method === request.method &&
      describeRequest(one.request) === describeRequest(request),
  );
  return copies.length < 2
    ? ''
    : ` ${request.from} has sent this request ${copies.length} times, and this is the first ` +
        'reply.';
}

/**
 * Suggests why a server removed log entries that no request conflicted with. Returns text to append
 * to the report, with a leading space, or '' if it finds no likely cause.
 */
export function describeLossCause(
  server: ServerState,
  lost: Index,
  last: DeliveredRequest | undefined,
  grown: { readonly from: Index; readonly at: Millis } | undefined,
): string {
  const latest = server.receivedTerms.at(-1);
  const role = describeFormerRole(server);
  // The log hasn't grown since the server stepped down, so stepping down is the likely cause.
  if (latest && role !== undefined && latest.at >= (grown?.at ?? 0))
    return (
      ` ${server.id} ${role} until it received ${describeTermSource(latest)} with term ` +
      `${latest.term}, and has just become a follower.`
    );
  if (!last || last.request.method !== 'AppendEntries') return '';
  if (grown && grown.at > last.at && lost >= grown.from)
    return (
      ` ${server.id} saved entry ${lost}${ifTimed(` ${formatMs(grown.at - last.at)}`)} after ` +
      'this AppendEntries arrived. Can your server handle two requests at the same time?'
    );
  const { prevLogIndex, entries } = last.request.args;
  return prevLogIndex + entries.length === server.view.lastIndex
    ? ` ${server.id}'s log now ends where this AppendEntries ends.`
    : '';
}

/** Describes the save or the request that led to a second vote. Begins with a space. */
export function describeSecondVote(
  { id, disk, pending }: ServerState,
  first: ObservedVote,
  cells: DurableSave['cells'],
): string {
  const { term, votedFor } = disk;
  const isVoteAlone = 'votedFor' in cells && !('currentTerm' in cells);
  const asked = [...pending.values()].find(
    ({ request }) => request.method === 'RequestVote' && request.from === votedFor,
  );
  if (isVoteAlone && asked && asked.request.args.term > term)
    return (
      ` ${votedFor} asked in term ${asked.request.args.term}, but this save contains the vote ` +
      'without that term.'
    );
  if (isVoteAlone && votedFor === id)
    return ' This save contains votedFor, but not currentTerm. Is the vote for a newer term?';
  return asked ? describeRequestOrder(asked, first) : '';
}

/** Says how long before or after the first vote the second candidate's request arrived. */
export function describeRequestOrder(
  { request, at }: DeliveredRequest,
  first: ObservedVote,
): string {
  const order = at < first.at ? 'before' : 'after';
  return (
    ` ${request.from}'s request arrived${ifTimed(` ${formatMs(Math.abs(first.at - at))}`)} ` +
    `${order} ${first.candidate} got the vote.`
  );
}

/**
 * Guesses why the server refused a vote, and explains why that reason isn't valid. The text begins
 * with a space.
 */
export function describeVoteRefusal(
  { server, delivery: { request, at }, reply }: SentReply,
  firstMembers: readonly NodeId[] | undefined,
): string {
  const { id, disk, lastLeaderContact } = server;
  const members = firstMembers && findNewestServers(disk, firstMembers);
  if (members && !members.includes(request.from))
    return (
      ` ${request.from} isn't in ${id}'s newest configuration, but that is no reason to ` +
      `refuse: ${id} may be missing the entry that adds ${request.from}.`
    );
  if (members && !members.includes(id))
    return ` ${id} isn't in its own newest configuration, but it must still vote.`;
  if (reply.term >= request.args.term) return '';
  const since = lastLeaderContact
    ? ifTimed(`for ${formatMs(at - lastLeaderContact.at)}`, 'recently')
    : 'since it started';
  return ` ${id} has had no leader ${since}, so it may not ignore a candidate's term.`;
}

/** Describes what a follower's log holds at the index it refused. Begins with a space. */
export function describeRefusedEntry({ id, view }: ServerState, prevLogIndex: Index): string {
  const term = view.termAt(prevLogIndex);
  if (prevLogIndex > view.lastIndex)
    return ` ${id} has no entry ${prevLogIndex}: its disk has ${describeLogEnd(view)}.`;
  return term === undefined ? '' : ` ${id} has an entry of term ${term} at index ${prevLogIndex}.`;
}

/** Returns a hint if the leader can't back up past `prevLogIndex` and must send its snapshot. */
export function describeNeededSnapshot(
  { id, view }: ServerState,
  follower: NodeId,
  prevLogIndex: Index,
): string {
  if (prevLogIndex === 0 || prevLogIndex > view.base.index) return '';
  return (
    ` ${id}'s log starts after entry ${view.base.index}, so ${follower} needs the snapshot. ` +
    'How far can nextIndex fall, and at which nextIndex does your leader send its snapshot?'
  );
}

/**
 * Returns a hint if the entry at `index` belongs at a different index, according to either the
 * leader's request or the previous version of the log.
 */
export function describeOtherPlace(
  { pending, view }: ServerState,
  before: LogView,
  index: Index,
): string {
  const entry = view.entryAt(index);
  if (!entry) return '';
  for (const { request } of pending.values()) {
    if (request.method !== 'AppendEntries') continue;
    const { prevLogIndex, entries } = request.args;
    const i = entries.findIndex((one) => isSameEntry(one, entry));
    if (i >= 0 && prevLogIndex + 1 + i !== index)
      return (
        ` ${request.from} sent this as entry ${prevLogIndex + 1 + i}, after prevLogIndex ` +
        `${prevLogIndex}.`
      );
  }
  const was = [index - 1, index + 1].find((one) => isSameEntry(before.entryAt(one), entry));
  return was === undefined ? '' : ` This entry has moved from index ${was} to ${index}.`;
}

/** Whether the server's log starts at a snapshot that it received from a leader. */
export const hasInstalledBase = ({ installedSnapshots, view }: ServerState): boolean =>
  installedSnapshots.has(view.base.index);

/** Returns a hint if a save trimmed the log for the server's own snapshot. Begins with a space. */
export function describeOwnTrimming(server: ServerState, before: LogView): string {
  const { index } = server.view.base;
  if (index <= before.base.index || hasInstalledBase(server)) return '';
  return (
    ` The same save trims the log up to entry ${index}, for a snapshot from its own service. ` +
    'Which entries does your `snapshot` keep, and at which indexes?'
  );
}

/** The hint for a log that keeps entries conflicting with a leader's snapshot. */
export const INSTALL_QUESTION =
  " If your entry at the snapshot's last index has a different term, which entries does your " +
  'InstallSnapshot handler keep?';

/**
 * Returns a hint (with a leading space) if a missing or mishandled `restore` may explain an
 * out-of-order apply.
 */
export function describeMissedRestore(server: ServerState, index: Index): string {
  const { lastApplied, diskAtStart, installedSnapshots } = server;
  const skipped = [...installedSnapshots].find((one) => lastApplied < one && one < index);
  if (skipped !== undefined)
    return (
      ` It has received a snapshot up to entry ${skipped}. Does it call \`restore\` before it ` +
      'applies a later entry?'
    );
  if (lastApplied < diskAtStart.view.base.index)
    return ' It started with a snapshot on disk. Does `createRaft` call `restore` with it?';
  return index <= lastApplied && installedSnapshots.has(lastApplied)
    ? ' A snapshot from its leader ends there. What is lastApplied after `restore`?'
    : '';
}

/** Returns a hint if the next entry to apply has a null command. Begins with a space. */
export function describeNextNull({ view, lastApplied }: ServerState): string {
  return view.entryAt(lastApplied + 1)?.command === null
    ? ` Entry ${lastApplied + 1} has the command null. Apply it too, even if it is a no-op.`
    : '';
}
