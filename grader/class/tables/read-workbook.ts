/** Reads the visible tabs of an xlsx file as text. */
import { formatLimit } from '../../uploads/submission/items.ts';
import { MAX_WORKBOOK_BYTES, MAX_WORKBOOK_CELLS } from '../../uploads/submission/limits.ts';
import { listZip } from '../../uploads/submission/read-zip.ts';
import { UsageError } from '../../util/usage-error.ts';
import { parseColumn } from './address-cells.ts';
import { rewriteWorkbook } from './rewrite-workbook.ts';

export type Tab = { readonly name: string; readonly rows: string[][] };

export const SAVE_AS_CSV = 'Open it in a spreadsheet program and save it as CSV or xlsx.';

/** Formats a value as a spreadsheet would display it, such as 0.3 for 0.30000000000000004. */
function formatValue(value: unknown): string {
  // This date's format hides its time of day, which is usually midnight.
  if (value instanceof Date)
    return new Date(1000 * Math.round(value.getTime() / 1000))
      .toISOString()
      .replace(/(T00:00:00)?\.\d+Z$/, '')
      .replace('T', ' ');
  return String(typeof value === 'number' ? Number(value.toPrecision(15)) : (value ?? ''));
}

const FILLED_CELL = /<(?:\w+:)?c\s[^<>]*?\br="([A-Z]+)(\d+)"[^<>]*(?<!\/)>\s*<(?!\/)/g;

/**
 * Counts the cells that the xlsx library would allocate. It creates a full grid, up to the last
 * used row and column.
 */
function countCells(xml: string): number {
  let rows = 0;
  let columns = 0;
  for (const [, letters = '', row] of xml.matchAll(FILLED_CELL)) {
    rows = Math.max(rows, Number(row));
    columns = Math.max(columns, parseColumn(letters));
  }
  return rows * columns;
}

/** @throws UsageError */
function rejectWorkbook(file: string): never {
  throw new UsageError(`${file} is not a CSV or xlsx file, or is damaged. ${SAVE_AS_CSV}`);
}

/**
 * Enforces the size limits, and packs the rewritten XML into a plain zip. The library's own zip
 * reader rejects some valid zips, and never finishes on others.
 * @throws UsageError
 */
async function repackWorkbook(bytes: Buffer, file: string): Promise<Buffer> {
  const fail = (): never => rejectWorkbook(file);
  const all = await listZip(bytes, file).catch(fail);
  if (all.reduce((sum, { size }) => sum + size, 0) > MAX_WORKBOOK_BYTES)
    throw new UsageError(`${file} unpacks to more than ${formatLimit(MAX_WORKBOOK_BYTES)} bytes.`);

  const entries = all.filter(({ path }) => /\.(xml|rels)$/.test(path));
  const parts = await Promise.all(entries.map(({ read }) => read())).catch(fail);
  const texts = rewriteWorkbook(parts.map((part) => part.toString('latin1')));
  if (texts.reduce((sum, text) => sum + countCells(text), 0) > MAX_WORKBOOK_CELLS)
    throw new UsageError(`${file} spans more than ${formatLimit(MAX_WORKBOOK_CELLS)} cells.`);

  const { zipSync } = await import('fflate');
  const files = entries.map(({ path }, i) => [path, Buffer.from(texts[i] ?? '', 'latin1')]);
  return Buffer.from(zipSync(Object.fromEntries(files), { level: 0 }));
}

/** @throws UsageError */
export async function readWorkbook(bytes: Buffer, file: string): Promise<Tab[]> {
  const zip = await repackWorkbook(bytes, file);
  const { default: readXlsx } = await import('read-excel-file/node');
  const sheets = await readXlsx(zip, { trim: false }).catch(() => rejectWorkbook(file));
  // A chart's tab has no `data`, whatever the library's types say.
  return sheets.map(({ sheet, data }) => ({
    name: sheet,
    rows: Array.isArray(data) ? data.map((row) => row.map(formatValue)) : [],
  }));
}
