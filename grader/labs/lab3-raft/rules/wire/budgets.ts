/**
 * Opt-in efficiency rules, with limits set by the scenario. `roundTrips` limits how many round
 * trips a leader may need to find where a follower's log matches its own. `logEntries` limits the
 * length of a saved log. See `message-budgets.ts` for the limits on messages.
 */
import type { Millis, Plain } from '#harness';
import type { RuleContext } from '../rule-texts.ts';
import type { LogCell } from '../../../../../labs/lab3-raft/types.ts';
import { cite, isDeepEqual } from '../../../../kit/values.ts';
import { describeRefusal } from '../texts/descriptions.ts';
import { isSameEntry } from '../facts/server-disk.ts';
import { describeRefusedEntry } from '../progress/explain-cause.ts';
import type { NodeEvent } from '../facts/requests.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import { readLimit } from './message-budgets.ts';
import { followerKey, type ServerState } from '../facts/server-state.ts';
import type { DeliveredReply, RunWatcher } from '../facts/run-watcher.ts';

const RULES = ['few-round-trips', 'thrifty-saves', 'log-is-trimmed'] as const;
type Context = RuleContext<typeof RULES>;

export const budgetRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher[] {
  return [roundTripRule(context, facts), needlessSaveRule(context), logSizeRule(context)];
}

// ---- few-round-trips ----

function roundTripRule(context: Context, facts: RunFacts): RunWatcher {
  const most = readLimit(context, 'roundTrips');
  const refused = new Map<string, { count: number; at: Millis; readonly first: NodeEvent }>();
  const refusal = ({ server, from, request, reply, at, event }: DeliveredReply): void => {
    const key = followerKey(server, request.args.term, from);
    const before = refused.get(key);
    if (!before) return void refused.set(key, { count: 1, at, first: event });
    // The leader sent this request before the refusal arrived, so it does not count.
    if (request.at < before.at) return;
    before.count++;
    before.at = at;
    if (before.count <= most) return;
    const text =
      `${from} has refused ${before.count} AppendEntries from ${server.id}, the leader of ` +
      `term ${request.args.term}. The limit is ${most}.` +
      (request.method === 'AppendEntries'
        ? describeRefusedEntry(facts.server(from), request.args.prevLogIndex)
        : '');
    context.report('few-round-trips', server.id, text, [
      cite(before.first, `receives the first refusal from ${from}`),
      cite(event, `receives refusal number ${before.count}, ${describeRefusal(reply)}`),
    ]);
  };
  return {
    onReplyDelivered: (delivered) => {
      const { method, reply, request } = delivered;
      if (method === 'AppendEntries' && !reply.success && reply.term === request.args.term)
        refusal(delivered);
    },
  };
}

// ---- thrifty-saves ----

/** Cells that may be large, so saving them again is expensive. */
const LARGE_CELLS: ReadonlySet<string> = new Set(['log', 'snapshot']);

function needlessSaveRule({ report }: Context): RunWatcher {
  return {
    onSaveStarted: (event, server) => {
      const { node, cells } = event;
      const again = Object.keys(cells).filter((cell) =>
        isOnDisk(server, cell, cells[cell] ?? null),
      );
      const large = again.find((cell) => LARGE_CELLS.has(cell));
      const nothing = again.length === Object.keys(cells).length;
      if (!nothing && large === undefined) return;
      const text = nothing
        ? `${node} saves ${again.join(', ')}, although nothing has changed.`
        : `${node} saves ${Object.keys(cells).join(', ')}, although ${large} has not changed.`;
      report('thrifty-saves', node, text, [cite(event, `saves ${Object.keys(cells).join(', ')}`)]);
    },
  };
}

function isOnDisk({ disk, openSaves }: ServerState, cell: string, value: Plain): boolean {
  // Another save is in progress, and may change the cell first.
  if (openSaves > 1) return false;
  if (cell === 'currentTerm') return (value ?? 0) === disk.term;
  if (cell === 'votedFor') return value === disk.votedFor;
  if (cell === 'snapshot') return isDeepEqual(disk.snapshot ?? null, value);
  if (cell !== 'log' || value === null) return false;
  const log = value as unknown as LogCell;
  return (
    log.lastIncludedIndex === disk.log.lastIncludedIndex &&
    log.entries.length === disk.log.entries.length &&
    log.entries.every((entry, i) => isSameEntry(entry, disk.log.entries[i]))
  );
}

// ---- log-is-trimmed ----

function logSizeRule(context: Context): RunWatcher {
  const most = readLimit(context, 'logEntries');
  return {
    onSaveDurable: ({ server, event, cells }) => {
      const { log, snapshot } = server.disk;
      if (!('log' in cells) || log.entries.length <= most) return;
      const text =
        `The log on ${server.id}'s disk has ${log.entries.length} entries, and its ` +
        `snapshot covers entries up to ${snapshot?.lastIncludedIndex ?? 0}. The limit is ` +
        `${most}.`;
      context.report('log-is-trimmed', server.id, text, [
        cite(event, `saves a log of ${log.entries.length} entries`),
      ]);
    },
  };
}
