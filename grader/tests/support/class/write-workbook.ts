import type { Files } from '../temp-folder.ts';

/** A string, a number, or a cell with a number format, a type or a formula. */
export type Cell =
  | string
  | number
  | { value?: string | number; format?: string | number; type?: string; formula?: string };

/** A tab without `rows` is a chart. */
export type Tab = { rows?: Cell[][]; state?: string };

const TYPES = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';

const escapeXml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');

/** Returns the files inside an xlsx file. A numeric `format` is the ID of a predefined one. */
export function writeWorkbookFiles(tabs: Tab[], date1904 = '0'): Files {
  const formats: (string | number)[] = [0];
  const formatCell = (cell: Cell, place: string): string => {
    if (typeof cell === 'string')
      return `<c r="${place}" t="inlineStr"><is><t>${escapeXml(cell)}</t></is></c>`;
    const {
      value = '',
      format = 0,
      type = 'n',
      formula,
    } = typeof cell === 'number' ? { value: cell } : cell;
    if (!formats.includes(format)) formats.push(format);
    const content = `${formula ? `<f>${formula}</f>` : ''}<v>${value}</v>`;
    return `<c r="${place}" s="${formats.indexOf(format)}" t="${type}">${content}</c>`;
  };
  const formatRow = (row: Cell[], i: number): string => {
    const cells = row.map((cell, j) => formatCell(cell, `${'ABCDEFGH'[j]}${i + 1}`));
    return `<row r="${i + 1}">${cells.join('')}</row>`;
  };

  const files: Record<string, string> = {};
  const sheets: string[] = [];
  const links = [`<Relationship Id="s" Type="${TYPES}/styles" Target="styles.xml"/>`];
  for (const [i, { rows, state = 'visible' }] of tabs.entries()) {
    const kind = rows ? 'worksheet' : 'chartsheet';
    const data = rows ? `<sheetData>${rows.map(formatRow).join('')}</sheetData>` : '';
    files[`xl/${kind}s/${i}.xml`] = `<${kind}>${data}</${kind}>`;
    sheets.push(`<sheet name="Tab ${i}" sheetId="${i + 1}" state="${state}" r:id="r${i}"/>`);
    links.push(`<Relationship Id="r${i}" Type="${TYPES}/${kind}" Target="${kind}s/${i}.xml"/>`);
  }

  const ids = formats.map((format, i) => (typeof format === 'number' ? format : 164 + i));
  const own = formats.map((format, i) =>
    typeof format === 'number'
      ? ''
      : `<numFmt numFmtId="${ids[i]}" formatCode="${escapeXml(format)}"/>`,
  );
  const styles = ids.map((id) => `<xf numFmtId="${id}"/>`);
  return {
    ...files,
    'xl/workbook.xml':
      `<workbook xmlns:r="${TYPES}"><workbookPr date1904="${date1904}"/>` +
      `<sheets>${sheets.join('')}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${links.join('')}</Relationships>`,
    'xl/styles.xml':
      `<styleSheet><numFmts>${own.join('')}</numFmts>` +
      `<cellXfs>${styles.join('')}</cellXfs></styleSheet>`,
  };
}
