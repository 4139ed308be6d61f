import type { SessionRow } from '../../../cluster/session.ts';

const formatMemory = (bytes: number): string =>
  bytes > 0 ? `${Math.round(bytes / 1_000_000)} MB` : '';

/** Returns a row's right-aligned cells, keyed by column name. */
const columnsOf = ({ facts, memory }: SessionRow): Readonly<Record<string, string>> => ({
  ...facts,
  memory: formatMemory(memory),
});

/** Adds a partition's mark to the text about a node. */
export const markCutOff = (text: string, { isCutOff }: SessionRow): string =>
  isCutOff ? `${text}, cut off` : text;

function formatTable(rows: readonly SessionRow[], names: readonly string[]): string[] {
  const widths = names.map((name) =>
    Math.max(name.length, ...rows.map((row) => columnsOf(row)[name]?.length ?? 0)),
  );
  const idWidth = Math.max(4, ...rows.map(({ node }) => node.length));
  const stateWidth = Math.max(8, ...rows.map((row) => markCutOff(row.state, row).length));
  const line = (key: string, node: string, state: string, cells: readonly string[]): string =>
    [
      key.padStart(2),
      node.padEnd(idWidth),
      state.padEnd(stateWidth),
      ...cells.map((cell, i) => cell.padStart(widths[i] ?? 0)),
    ]
      .join('  ')
      .trimEnd();
  return [
    line('', 'node', '', names),
    ...rows.map((row) =>
      line(
        row.key,
        row.node,
        markCutOff(row.state, row),
        names.map((name) => columnsOf(row)[name] ?? ''),
      ),
    ),
  ];
}

/** Formats a running cluster's status, with one line per node. Memory is shown if it fits. */
export function clusterTable(rows: readonly SessionRow[], width: number): string[] {
  const names = [...new Set(rows.flatMap((row) => Object.keys(row.facts)))];
  const lines = formatTable(rows, [...names, 'memory']);
  return lines.every(({ length }) => length <= width) ? lines : formatTable(rows, names);
}
