import type { SessionRow } from '../../../cluster/session.ts';

const formatMemory = (bytes: number): string =>
  bytes > 0 ? `${Math.round(bytes / 1_000_000)} MB` : '';

/** Returns a row's right-aligned cells, keyed by column name. */
const columnsOf = ({ facts, memory }: SessionRow): Readonly<Record<string, string>> => ({
  ...facts,
  memory: formatMemory(memory),
});

/** Formats the status table of a running cluster, with one line per node. */
export function clusterTable(rows: readonly SessionRow[]): string[] {
  const names = [...new Set(rows.flatMap((row) => Object.keys(row.facts))), 'memory'];
  const widths = names.map((name) =>
    Math.max(name.length, ...rows.map((row) => columnsOf(row)[name]?.length ?? 0)),
  );
  const idWidth = Math.max(4, ...rows.map(({ node }) => node.length));
  const stateWidth = Math.max(8, ...rows.map(({ state }) => state.length));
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
        row.state,
        names.map((name) => columnsOf(row)[name] ?? ''),
      ),
    ),
  ];
}
