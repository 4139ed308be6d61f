/** Explains a stall: the calls that were refused, timed out, or were answered too late. */
import { groupBy } from '../../engine/base/group-by.ts';
import type { FailedCall } from '../../engine/recording/recording.ts';
import { formatMs, joinNames } from '../../kit/values.ts';
import { formatCount } from './format-count.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';

const MAX_GROUPS = 4;
const MAX_NAMED_NODES = 3;

const DROP_REASONS: Readonly<Record<string, string>> = {
  cut: ' (partition)',
  'node-down': ' (receiver down)',
};

function describeOutcome({ outcome, reason }: FailedCall): string {
  if (outcome === 'refused') return `got the reply "${reason}"`;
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
  Number(call?.outcome !== 'late' && call?.outcome !== 'refused');

/**
 * Groups calls by method, outcome and source line. The list starts with the largest group for each
 * outcome, so that a single refused call isn't buried under many timeouts, for example.
 */
function groupCalls(calls: readonly FailedCall[]): FailedCall[][] {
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

function groupLines(group: readonly FailedCall[], { width, dim }: TerminalStyle): string[] {
  const [last] = group;
  if (!last) return [];
  const { method, text, at, location } = last;
  const count = sumCounts(group);
  const [from, to] = [group.map(({ node }) => node), group.map((one) => one.to)].map(formatNodes);
  const calls = count === 1 ? `"${text}"` : formatCount(count, `${method} call`);
  const isToSelf = group.every((call) => call.node === call.to);
  const self = group.every(({ node }) => node === last.node) ? 'itself' : 'themselves';
  const isMutual = from === to && !isToSelf;
  const nodes = isMutual ? `between ${from}` : `from ${from} to ${isToSelf ? self : to}`;
  const sent = count === 1 ? 'sent' : `last: "${text}"`;
  const line = location ? `, ${location.file}:${location.line} (${location.name})` : '';
  return [
    ...wrapText(`${calls} ${nodes} ${describeOutcome(last)}`, width, '    '),
    ...wrapText(`${sent} at ${formatMs(at)}${line}`, width, '      ').map(dim),
  ];
}

export function stallLines(calls: readonly FailedCall[], style: TerminalStyle): string[] {
  const groups = groupCalls(calls);
  if (groups.length === 0) return [];
  const rest = sumCounts(groups.slice(MAX_GROUPS).flat());
  return [
    `  Calls that failed${rest > 0 ? ` (${rest} more not shown)` : ''}:`,
    ...groups.slice(0, MAX_GROUPS).flatMap((group) => groupLines(group, style)),
  ];
}
