/** Explains a stall: the calls that were refused, timed out, or got a late or empty reply. */
import { groupBy } from '../../util/group-by.ts';
import type { FailedCall } from '../../engine/protocol/recording.ts';
import { formatMs, joinNames } from '../../kit/values.ts';
import { formatCount } from './format-count.ts';
import { truncateLine } from './grade-lines.ts';
import { appendPlace, wrapText, type TerminalStyle } from './terminal-style.ts';

type CallGroup = readonly [FailedCall, ...FailedCall[]];

const MAX_GROUPS = 4;
const MAX_NAMED_NODES = 3;

const DROP_REASONS: Readonly<Record<string, string>> = {
  cut: ' (partition)',
  'node-down': ' (receiver down)',
};

function describeOutcome({ outcome, reason }: FailedCall): string {
  if (outcome === 'refused') return `got the reply "${reason}"`;
  if (outcome === 'empty') return 'got undefined: the handler returned nothing';
  if (outcome === 'late') return 'timed out before the reply arrived';
  return (outcome === 'timed-out' ? 'timed out' : 'got no reply') + (DROP_REASONS[reason] ?? '');
}

export function formatNodes(nodes: readonly string[]): string {
  const names = [...new Set(nodes)].toSorted();
  return names.length > MAX_NAMED_NODES ? `${names.length} nodes` : joinNames(names);
}

const sumCounts = (calls: readonly FailedCall[]): number =>
  calls.reduce((sum, { count }) => sum + count, 0);

/** A sort key that puts timeouts last, because they are often just caused by injected faults. */
const isTimeout = ([call]: readonly FailedCall[]): number =>
  Number(call?.outcome === 'timed-out' || call?.outcome === 'unanswered');

/**
 * Groups calls by method, outcome and source line. The list starts with the largest group for each
 * outcome, so that a single refused call isn't buried under many timeouts, for example.
 */
function groupCalls(calls: readonly FailedCall[]): CallGroup[] {
  const latestFirst = calls.toSorted((a, b) => b.at - a.at);
  const groups = groupBy(latestFirst, (call) =>
    [call.method, describeOutcome(call), call.location?.file, call.location?.line].join(),
  );
  const sorted = [...groups.values()].toSorted(
    (a, b) => isTimeout(a) - isTimeout(b) || sumCounts(b) - sumCounts(a),
  );
  const byOutcome = groupBy(sorted, ([one]) =>
    one.outcome === 'refused' ? one.reason : one.outcome,
  );
  return [...new Set([...[...byOutcome.values()].map(([largest]) => largest), ...sorted])];
}

function describeGroup(group: CallGroup): string {
  const [last] = group;
  const count = sumCounts(group);
  const [from, to] = [group.map(({ node }) => node), group.map((one) => one.to)].map(formatNodes);
  const calls = count === 1 ? `"${last.text}"` : formatCount(count, `${last.method} call`);
  const isToSelf = group.every((call) => call.node === call.to);
  const self = group.every(({ node }) => node === last.node) ? 'itself' : 'themselves';
  const isMutual = from === to && !isToSelf;
  const nodes = isMutual ? `between ${from}` : `from ${from} to ${isToSelf ? self : to}`;
  return `${calls} ${nodes} ${describeOutcome(last)}`;
}

function groupLines(group: CallGroup, { width, dim }: TerminalStyle): string[] {
  const [{ text, at, location }] = group;
  const sent = sumCounts(group) === 1 ? 'sent' : `last: "${text}"`;
  const line = location ? `, ${location.file}:${location.line} (${location.name})` : '';
  return [
    ...wrapText(describeGroup(group), width, '    '),
    ...wrapText(`${sent} at ${formatMs(at)}${line}`, width, '      ').map(dim),
  ];
}

export function stallLines(calls: readonly FailedCall[], style: TerminalStyle): string[] {
  const groups = groupCalls(calls);
  if (groups.length === 0) return [];
  // A handler may return nothing on purpose.
  const hasEmpty = calls.some(({ outcome }) => outcome === 'empty');
  const title = hasEmpty ? 'Calls that failed or got no value' : 'Calls that failed';
  const rest = sumCounts(groups.slice(MAX_GROUPS).flat());
  return [
    `  ${title}${rest > 0 ? ` (${rest} more not shown)` : ''}:`,
    ...groups.slice(0, MAX_GROUPS).flatMap((group) => groupLines(group, style)),
  ];
}

/** Gives each of the most telling groups of calls one row, unless the whole list fits. */
export function shortStallLines(
  calls: readonly FailedCall[],
  style: TerminalStyle,
  maxRows: number,
): string[] {
  const whole = stallLines(calls, style);
  if (whole.length <= maxRows) return whole;
  return groupCalls(calls)
    .slice(0, Math.min(maxRows, MAX_GROUPS))
    .flatMap((group) =>
      appendPlace(
        [truncateLine(`  ${describeGroup(group)}.`, style.width)],
        group[0].location,
        style,
      ),
    );
}
