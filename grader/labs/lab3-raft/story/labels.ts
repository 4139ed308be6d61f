import { describeMessage, isFields, shorten, type TimelineLabels, type Plain } from '#harness';
import type { LogCell, Proposed, RaftCells, Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { guardLabels } from '../../../kit/guard-labels.ts';
import type { ReplyBody, RequestBody } from '../rules/wire/wire.ts';
import { parseReply, parseRequest } from './wire.ts';

/** Formats an index and its term, such as `4/t2`. */
const formatPosition = (index: number, term: number): string => `${index}/t${term}`;

function describeRequest({ method, args }: RequestBody, name: string = method): string {
  const start = `${name} t${args.term}`;
  switch (method) {
    case 'RequestVote':
      return `${start}, log ends ${formatPosition(args.lastLogIndex, args.lastLogTerm)}`;
    case 'AppendEntries': {
      const more = args.entries?.length > 0 ? ` +${args.entries.length}` : '';
      const prev = formatPosition(args.prevLogIndex, args.prevLogTerm);
      return `${start} prev ${prev}${more} commit ${args.leaderCommit}`;
    }
    case 'InstallSnapshot':
      return `${start} up to ${formatPosition(args.lastIncludedIndex, args.lastIncludedTerm)}`;
  }
}

/** Whether a conflict hint is set. Some programs send -1 instead of omitting the field. */
const isHint = (value: number | undefined): boolean => value !== undefined && value >= 0;

function describeReply({ method, reply }: ReplyBody): string {
  switch (method) {
    case 'RequestVote':
      return `${reply.voteGranted ? 'granted' : 'refused'} t${reply.term}`;
    case 'AppendEntries': {
      if (reply.success) return `ok t${reply.term}`;
      const { conflictTerm, conflictIndex } = reply;
      const hint = [
        ...(isHint(conflictTerm) ? [`t${conflictTerm}`] : []),
        ...(isHint(conflictIndex) ? [`${conflictIndex}`] : []),
      ];
      return `refused t${reply.term}${hint.length > 0 ? `, hint ${hint.join('/')}` : ''}`;
    }
    case 'InstallSnapshot':
      return `snapshot reply t${reply.term}`;
  }
}

/** A PreVote has the same fields as a RequestVote, so it is formatted the same way. */
function describePreVote(message: Plain): string | undefined {
  if (!isFields(message) || message['method'] !== 'PreVote') return undefined;
  const vote = { ...message, method: 'RequestVote' };
  const [request, reply] = [parseRequest(vote), parseReply(vote)];
  if (request) return describeRequest(request, 'PreVote');
  return reply && `pre-vote ${describeReply(reply)}`;
}

/** Returns a short label for a message. */
function describe(message: Plain): string {
  const request = parseRequest(message);
  if (request) return describeRequest(request);
  const reply = parseReply(message);
  return reply ? describeReply(reply) : (describePreVote(message) ?? describeMessage(message));
}

const NO_VOTE = 'voteGranted: false';
const NO_MATCH = 'success: false';
export const RAFT_REFUSALS: readonly string[] = [NO_VOTE, NO_MATCH];

function describeRefusal(message: Plain): string | undefined {
  const body = parseReply(message);
  if (body?.method === 'RequestVote' && !body.reply.voteGranted) return NO_VOTE;
  return body?.method === 'AppendEntries' && !body.reply.success ? NO_MATCH : undefined;
}

/** Formats a call from the service, such as `propose x7`. */
const describeCall = (name: string, args: readonly Plain[]): string =>
  [name, ...args.map((arg) => shorten(arg))].join(' ');

/** Formats a call's return value, such as `index 7 in term 2`. */
function describeAnswer(name: string, value: Plain): string {
  if (name === 'snapshot') return 'done';
  if (name !== 'propose' && name !== 'changeServers') return shorten(value);
  if (value === null) return 'refused';
  const { index, term } = value as Partial<Proposed>;
  return index === undefined || term === undefined
    ? shorten(value)
    : `index ${index} in term ${term}`;
}

/** Longer logs are abbreviated to their last few entries. */
const MAX_SHOWN_ENTRIES = 4;

/**
 * Formats a log as `x1/t1 x2/t1 x3/t2`. In `(5) …6 x7/t3 x8/t3 x9/t3 x10/t3`, the snapshot covers
 * the log up to index 5, and the entries up to index 6 are omitted.
 */
function describeLog({ lastIncludedIndex, entries }: LogCell): string {
  const shown = entries
    .slice(-MAX_SHOWN_ENTRIES)
    .map(({ command, term }) => `${shorten(command)}/t${term}`);
  const before = lastIncludedIndex + entries.length - shown.length;
  const covered = lastIncludedIndex > 0 ? [`(${lastIncludedIndex})`] : [];
  const left = before > lastIncludedIndex ? [`…${before}`] : [];
  return [...covered, ...left, ...shown].join(' ') || 'empty';
}

/** A program can save any value, so check the shape before formatting it. */
const isLog = (cell: Plain): boolean =>
  Array.isArray((cell as Partial<LogCell> | null)?.entries) &&
  (cell as unknown as LogCell).entries.every(
    (entry) => typeof entry === 'object' && entry !== null,
  );

function describeCell(name: string, cell: Plain | undefined): string {
  if (cell === undefined) return `${name} dropped`;
  if (name === 'currentTerm') return `term ${shorten(cell)}`;
  if (name === 'votedFor') return `vote ${cell === null ? 'none' : shorten(cell)}`;
  if (name === 'log' && isLog(cell)) return `log ${describeLog(cell as unknown as LogCell)}`;
  const { lastIncludedIndex, lastIncludedTerm } = (cell ?? {}) as Partial<Snapshot>;
  if (name !== 'snapshot' || lastIncludedIndex === undefined) return `${name} ${shorten(cell)}`;
  return `snapshot ${formatPosition(lastIncludedIndex, lastIncludedTerm ?? 0)}`;
}

const CELLS: readonly string[] = [
  'currentTerm',
  'votedFor',
  'snapshot',
  'log',
] satisfies readonly (keyof RaftCells)[];

/** Formats the values written by a save, such as `term 2, vote n1, log x1/t1`. */
const describeSave: NonNullable<TimelineLabels['describeSave']> = (_before, cells) =>
  Object.entries(cells)
    .toSorted(([a], [b]) => CELLS.indexOf(a) - CELLS.indexOf(b))
    .map(([name, cell]) => describeCell(name, cell))
    .join(', ');

/** Formats a call to the state machine, such as `applies 7: x7` or `restores up to 7/t2`. */
function describeProbe(name: string, data: Plain): string | undefined {
  if (name === 'apply') {
    const { index, command } = data as { index: number; command: Plain };
    return `applies ${index}: ${shorten(command)}`;
  }
  if (name !== 'restore') return undefined;
  const { lastIncludedIndex, lastIncludedTerm } = data as unknown as Snapshot;
  return `restores up to ${formatPosition(lastIncludedIndex, lastIncludedTerm)}`;
}

export const labels: TimelineLabels = guardLabels({
  describe,
  describeRefusal,
  describeCall,
  describeAnswer,
  describeSave,
  describeProbe,
});
