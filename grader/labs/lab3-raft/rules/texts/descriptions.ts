/** Describes logs, votes and messages in a few words. */
import type { ServerDisk, LogView, Position } from '../facts/server-disk.ts';
import type { ReplyBody, RequestBody } from '../wire/wire.ts';

/** Formats index 4, term 2 as '4/t2'. Index 0 has no term, so it is just '0'. */
export const formatPosition = ({ index, term }: Position): string =>
  index === 0 ? '0' : `${index}/t${term}`;

/** Describes the last log position in a candidate's RequestVote. */
export const describeClaimedEnd = (end: Position): string =>
  end.index === 0 ? 'log empty' : `log ends at ${formatPosition(end)}`;

export const describeLogEnd = (view: LogView): string =>
  view.lastIndex === 0 ? 'an empty log' : `a log that ends at ${formatPosition(view.lastPosition)}`;

export const describeDiskVote = ({ term, votedFor }: ServerDisk): string =>
  `term ${term}, voted for ${votedFor ?? 'nobody'}`;

export function describeRequest({ method, args }: RequestBody): string {
  if (method === 'RequestVote')
    return (
      `RequestVote of term ${args.term}, ` +
      describeClaimedEnd({ index: args.lastLogIndex, term: args.lastLogTerm })
    );
  if (method === 'InstallSnapshot') {
    const included = formatPosition({ index: args.lastIncludedIndex, term: args.lastIncludedTerm });
    return `InstallSnapshot of term ${args.term}, up to ${included}`;
  }
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = args;
  const what =
    entries.length === 0
      ? 'no entries'
      : `entries ${prevLogIndex + 1} to ${prevLogIndex + entries.length}`;
  return (
    `AppendEntries of term ${term}, prevLogIndex ` +
    `${formatPosition({ index: prevLogIndex, term: prevLogTerm })}, ` +
    `${entries.length === 1 ? `entry ${prevLogIndex + 1}` : what}, leaderCommit ${leaderCommit}`
  );
}

export function describeReply({ method, reply }: ReplyBody): string {
  if (method === 'RequestVote') return `${reply.voteGranted ? 'grants' : 'refuses'} its vote`;
  if (method === 'InstallSnapshot') return 'acknowledges InstallSnapshot';
  return reply.success ? 'replies with success' : 'refuses AppendEntries';
}

/** Says which hints a refusal contains. A negative number counts as no hint. */
export function describeRefusal(reply: ReplyBody['reply']): string {
  const { conflictTerm = -1, conflictIndex = -1 } = 'success' in reply ? reply : {};
  const hints = [
    ...(conflictTerm >= 0 ? [`conflictTerm ${conflictTerm}`] : []),
    ...(conflictIndex >= 0 ? [`conflictIndex ${conflictIndex}`] : []),
  ];
  return hints.length > 0 ? `with ${hints.join(' and ')}` : 'with no conflict hint';
}
