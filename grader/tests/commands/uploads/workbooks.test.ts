import path from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { readSheet } from '../../../class/tables/read-sheet.ts';
import { makeFolder, ROSTERS, runClass, work, zip } from '../../support/class/try-class.ts';
import { writeWorkbookFiles } from '../../support/class/write-workbook.ts';

afterEach(() => vi.unstubAllEnvs());

async function readCells(files, onRemark = (_remark) => {}) {
  const { lines } = await readSheet(`${makeFolder({ 'a.xlsx': zip(files) })}/a.xlsx`, { onRemark });
  return lines.map(({ cells }) => cells);
}

/** March 4, 2027, as a number of days. */
const DAY = 46_450;

const SHOWN = [
  [{ value: -0.5, format: 9 }, '-50%'],
  [{ value: 0.07, format: String.raw`+0.0%;\-0.0%` }, '7%'],
  [{ value: 7, format: '0"%"' }, '7'],
  [{ value: 12_345, format: '00000000' }, '00012345'],
  [{ value: 123_456, format: '0000' }, '123456'],
  [{ value: 1234, format: String.raw`"S"000\-000` }, 'S001-234'],
  [{ value: 42, format: '00000', formula: '6*7' }, '00042'],
  [{ value: 12_345, format: '#,##0' }, '12345'],
  [{ value: -0.25, format: '0' }, '-0.25'],
  [{ value: 7, format: '0" hours"' }, '7'],
  [{ value: DAY, format: 14 }, '2027-03-04'],
  [{ value: DAY, format: 22 }, '2027-03-04 00:00:00'],
  [{ value: DAY + 1439 / 1440, format: '[$-407]dd.mm.yyyy hh:mm;@' }, '2027-03-04 23:59:00'],
  [{ value: 1.5, format: 46 }, '36:00:00'],
  [{ value: 0.5, format: 20 }, '12:00:00'],
  [{ value: '2027-03-04T10:00:00', format: 22, type: 'd' }, '2027-03-04 10:00:00'],
  [{ value: '2027-03-04T00:00:00.000Z', format: 14, type: 'd' }, '2027-03-04'],
  [{ value: '#REF!', type: 'e', formula: 'Z9' }, '#REF!'],
  [{ value: 1, type: 'b' }, 'TRUE'],
  [{ formula: '-2*1' }, '=-2*1'],
];

const addPrefix = (xml) => xml.replaceAll(/<(\/?)(?=\w)/g, '<$1x:');

describe('a cell is read as it is shown', () => {
  test.each([
    ['plain XML', (xml) => xml],
    ['a namespace prefix', addPrefix],
    ['indented XML', (xml) => xml.replaceAll(/(?<!<v)></g, '>\n  <')],
    ['single quotes', (xml) => xml.replaceAll('"', "'")],
    ['no addresses', (xml) => xml.replaceAll(/ r="\w+"/g, '')],
  ])('with %s', async (_, restyle) => {
    vi.stubEnv('TZ', 'America/New_York');
    const tabs = [{ rows: [['old', 'list']], state: 'hidden' }, { rows: SHOWN.map(([c]) => [c]) }];
    const files = Object.entries(writeWorkbookFiles(tabs)).map(([name, xml]) => [
      name,
      name.endsWith('.xml') ? restyle(xml) : xml,
    ]);
    expect(await readCells(Object.fromEntries(files))).toEqual(SHOWN.map(([, text]) => [text]));
  });

  test.each(['1', 'true'])('with date1904="%s"', async (flag) => {
    const rows = [[14, 22].map((format) => ({ value: DAY - 1462, format }))];
    expect(await readCells(writeWorkbookFiles([{ rows }], flag))).toEqual([
      ['2027-03-04', '2027-03-04 00:00:00'],
    ]);
  });

  test('if a table or a conditional format gives a predefined ID a new meaning', async () => {
    const rows = [[14, 9, '0000'].map((format, i) => ({ value: i === 0 ? DAY : 7, format }))];
    const files = writeWorkbookFiles([{ rows }]);
    const formats = [
      '<numFmt numFmtId="14" formatCode="0.00%"/>',
      '<numFmt numFmtId="9" formatCode="0"/>',
    ];
    const dxfs = `<dxfs>${formats.map((format) => `<dxf>${format}</dxf>`).join('')}</dxfs>`;
    const styles = files['xl/styles.xml'].replace('</styleSheet>', `${dxfs}$&`);
    expect(await readCells({ ...files, 'xl/styles.xml': styles })).toEqual([
      ['2027-03-04', '700%', '0007'],
    ]);
  });

  test.each([
    ['hidden', 'second'],
    ['veryHidden', 'second'],
    ['show', 'first'],
    ['', 'first'],
  ])('if the first tab has state="%s", in the %s tab', async (state, tab) => {
    const createRows = (name) => [
      ['Login', 'Tab'],
      ['ada', name],
    ];
    const tabs = [{ rows: createRows('first'), state }, { rows: createRows('second') }];
    expect(await readCells(writeWorkbookFiles(tabs))).toEqual(createRows(tab));
  });

  test('in a 1904 workbook that LibreOffice saved', async () => {
    const { lines } = await readSheet(path.join(import.meta.dirname, 'libreoffice.xlsx'));
    expect(lines.map(({ cells }) => cells)).toEqual([
      ['Name', 'ID', 'due', 'handed in', 'points'],
      ['Šárka O’Neil', '00012345', '2027-03-04', '2027-03-05 00:00:00', '-50%'],
    ]);
  });
});

test('the first visible tab with more than a title is read, even a bare header', async () => {
  const header = ['submission', 'students'];
  const old = [header, ['a.zip', 'bo']];
  const tabs = [{}, { rows: old, state: 'veryHidden' }, { rows: [['Spring']] }];
  const remarks = [];
  const files = writeWorkbookFiles([...tabs, { rows: [header] }, { rows: old }]);
  expect(await readCells(files, (remark) => remarks.push(remark))).toEqual([header]);
  expect(remarks).toEqual([expect.stringContaining('Using "Tab 3"')]);
});

test.each([{ value: -0.5, format: 9 }, { value: '#REF!', type: 'e' }, { formula: '-2*1' }])(
  'an adjustment of %j is refused',
  async (points) => {
    const rows = [
      ['submission', 'students', 'note', 'lab', 'points'],
      ['', 'ibrand', 'copied', 'lab1', points],
    ];
    const top = makeFolder({
      'roster.csv': ROSTERS.plain(),
      'in/ibrand.zip': work(7),
      'a.xlsx': zip(writeWorkbookFiles([{ rows }])),
    });
    await expect(runClass(top, { decisions: `${top}/a.xlsx` })).rejects.toThrow(/-50%|#REF!|=-2/);
  },
);
