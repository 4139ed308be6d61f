/** Lays out a table. Columns are right-aligned, except those for which `isText` is true. */
export function tableLines(
  rows: readonly (readonly string[])[],
  gap = '   ',
  isText?: (column: number) => boolean,
): string[] {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)));
  const pad = (cell: string, i: number): string =>
    cell[isText?.(i) ? 'padEnd' : 'padStart'](widths[i] ?? 0);
  return rows.map((row) => row.map(pad).join(gap).trimEnd());
}
