import type { CostRecord } from '../../practice/saved/cost-record.ts';
import type { PartScore, GradedScenario } from '../../engine/parent/score/score.ts';
import {
  compareWithKnown,
  hasKnownProtocols,
  formatCostTitle,
  formatCostValue,
  isOverLimit,
} from '../../kit/costs.ts';
import { tableLines } from './table-lines.ts';
import type { TerminalStyle } from './terminal-style.ts';
import { hasFailureToFix, isUnimplementedPart } from '../../engine/parent/score/part-state.ts';

/** Formats the costs that the scenarios measured. */

const TITLE = 'Costs (worst seed)';
const HEADINGS = ['now', 'limit', 'your best', 'reference'];

function findBest({ id }: GradedScenario, name: string, record?: CostRecord): number | undefined {
  const values = record?.get(id)?.flatMap((one) => one[name] ?? []) ?? [];
  return values.length > 0 ? values.reduce((a, b) => Math.min(a, b)) : undefined;
}

/** Lists the faults that a program leaves unclaimed, if all of the part's scenarios can tell. */
const listUnclaimed = ({ part, rows }: PartScore): string[] | undefined =>
  rows.length < part.scenarios.length
    ? undefined
    : [...new Set(rows.flatMap(({ unclaimed }) => unclaimed?.faults ?? []))];

function comparisonLines(parts: readonly PartScore[], style: TerminalStyle): string[] {
  const { headings, rows } = compareWithKnown(
    parts.flatMap((one) =>
      one.rows.map(({ part, costs = [] }) => ({ part, costs, unclaimed: listUnclaimed(one) })),
    ),
  );
  if (rows.length === 0) return [];
  const table = [headings, ...rows.map(({ cells: [label, ...cells] }) => [`  ${label}`, ...cells])];
  const isText = (column: number): boolean => column === 0 || column === headings.length - 1;
  return tableLines(table, '  ', isText).map((line, at) =>
    at === 0 || rows[at - 1]?.isOwn ? style.bold(line) : line,
  );
}

/** Compares each cost with its limit, the student's best and the reference. Omits empty columns. */
function referenceLines(
  rows: readonly GradedScenario[],
  record: CostRecord | undefined,
  style: TerminalStyle,
): string[] {
  const entries = rows.flatMap((row) =>
    (row.costs ?? [])
      .filter((cost) => !hasKnownProtocols(cost))
      .map((cost, i) => {
        const values = [cost.value, cost.limit, findBest(row, cost.name, record), cost.reference];
        return {
          heading: i === 0 ? [`  ${row.id}`] : [],
          title: `  ${isOverLimit(cost) ? '✗' : ' '} ${formatCostTitle(cost)}`,
          cells: values.map((value) => (value === undefined ? '' : formatCostValue(value))),
          paint: isOverLimit(cost) ? style.red : String,
        };
      }),
  );
  if (entries.length === 0) return [];
  const titleWidth = Math.max(TITLE.length, ...entries.map(({ title }) => title.length));
  const widths = HEADINGS.map((heading, i) => {
    const widest = Math.max(...entries.map(({ cells }) => cells[i]?.length ?? 0));
    return widest === 0 ? 0 : Math.max(widest, heading.length) + 2;
  });
  const formatLine = (title: string, cells: readonly string[]): string =>
    [title.padEnd(titleWidth), ...widths.map((width, i) => width && cells[i]?.padStart(width))]
      .filter(Boolean)
      .join('')
      .trimEnd();
  return [
    style.bold(formatLine(TITLE, HEADINGS)),
    ...entries.flatMap(({ heading, title, cells, paint }) => [
      ...heading,
      paint(formatLine(title, cells)),
    ]),
  ];
}

/**
 * Selects the costs to show. If any scenario failed, costs are shown only for scenarios that
 * exceeded a cost limit.
 */
export function selectCosts(parts: readonly PartScore[]): readonly PartScore[] {
  if (!hasFailureToFix(parts)) return parts;
  const hideCosts = (row: GradedScenario): GradedScenario =>
    row.costs?.some(isOverLimit) ? row : { ...row, costs: [] };
  return parts.map((part) => ({ ...part, rows: part.rows.map(hideCosts) }));
}

/** @param record the student's earlier costs */
export function costLines(
  parts: readonly PartScore[],
  record: CostRecord | undefined,
  style: TerminalStyle,
): string[] {
  const started = parts.filter((one) => !isUnimplementedPart(one, parts));
  const rows = started.flatMap((one) => one.rows);
  return [...referenceLines(rows, record, style), ...comparisonLines(started, style)];
}
