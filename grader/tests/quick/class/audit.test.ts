/** Plants faults between the inputs and the table, to see that the audit finds each one. */
import fs from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { askAboutColumns } from '../../../class/audit/ask-about-columns.ts';
import { listStrayMoves, type ColumnInputs } from '../../../class/audit/audit-columns.ts';
import { TableWriter } from '../../../class/term/table-writer.ts';
import { makeFolder, runClass, work, writeFiles, zip } from '../../support/class/try-class.ts';

afterEach(() => void vi.restoreAllMocks());

const ROSTER = 'Login,Lab,Quiz,Other\nada,,4,\nbo,,,\n';

/** Starts a table with a score, an edit, a foreign grade and a score for a second lab. */
async function startTerm(): Promise<string> {
  const top = makeFolder({
    'roster.csv': ROSTER,
    'in/ada.zip': work(7),
    'two/ada.zip': zip({ 'labs/lab2-mapreduce/worker.ts': '9' }),
  });
  await runClass(top, { column: 'Other', download: 'two', labs: ['lab2'] });
  await runClass(top, { column: 'Lab' });
  writeFiles(top, { 'grades.csv': 'Login,Lab,Quiz,Other\nada,7,4,9\nbo,6,,\n' });
  return top;
}

const FAULTS = [
  ['ada,7,', 'ada,,', 'ada: "Lab" has no grade instead of "7"'],
  ['ada,7,', 'ada,8,', 'ada: "Lab" has "8" instead of "7"'],
  ['bo,6,', 'bo,,', 'bo: "Lab" has no grade instead of "6"'],
  [',4,', ',,', 'ada: "Quiz" has no grade instead of "4"'],
  ['bo,6,,', 'bo,6,7,', 'bo: "Quiz" has "7" instead of no grade'],
];

test.each(FAULTS)(
  'writing %s as %s stops the run before it writes',
  async (right, wrong, sentence) => {
    const top = await startTerm();
    const readAll = () =>
      fs
        .readdirSync(top)
        .filter((name) => name.startsWith('grades'))
        .map((name) => fs.readFileSync(`${top}/${name}`, 'utf8'));
    const [before, { preview }] = [readAll(), TableWriter.prototype];
    vi.spyOn(TableWriter.prototype, 'preview').mockImplementation(function (this: TableWriter) {
      const table = preview.call(this);
      return { ...table, bytes: Buffer.from(table.bytes.toString().replace(right, wrong)) };
    });
    await expect(runClass(top)).rejects.toThrow(sentence);
    expect(readAll()).toEqual(before);
  },
);

test("another lab's score that vanishes during grading needs review", async () => {
  const top = await startTerm();
  const { write } = TableWriter.prototype;
  vi.spyOn(TableWriter.prototype, 'write').mockImplementation(function (
    this: TableWriter,
    compute,
  ) {
    for (const record of this.written.records)
      record.grades = record.grades.filter(({ lab }) => lab !== 'lab2');
    return write.call(this, compute);
  });
  const said = expect.stringContaining('ada: "Other" has no grade instead of "9"');
  expect(await runClass(top)).toMatchObject({ code: 1, said });
});

/** Describes a run that puts `lab1`, which was last graded with a suite in "Lab 1", in `key`. */
function describeRun(key: string, more: Partial<ColumnInputs>): ColumnInputs {
  const item = { name: 'lab1', lab: 'lab1', target: 'lab1', columnKey: '1 Lab 1', suite: {} };
  const session = {
    columns: [{ ...item, key, formerKey: item.columnKey }],
    otherColumns: [],
    pairs: new Map(),
    ledger: { flags: { lab1: { column: 'Lab 1' } } },
    layout: { roster: [] },
    before: { rosterKeys: [item.columnKey], columnKeys: [], assignments: [item] },
    list: { roster: { header: ['Lab 1', 'Lab 1 journal'], rows: [], columns: {} } },
  };
  return { session, items: [{ ...item, column: 'Lab 1' }], ...more } as unknown as ColumnInputs;
}

test.each([
  ['1 Lab 1', undefined, 0],
  ['1 Lab 1 journal', undefined, 1],
  ['1 Lab 1 journal', 'Lab 1', 1],
  ['1 Lab 1 journal', 'Lab 1 journal', 0],
])('filling "%s" with --column %s is %i stray moves', (key, typedColumn, count) =>
  expect(listStrayMoves(describeRun(key, { typedColumn }))).toHaveLength(count),
);

test.each([
  ['1 Lab 1', { hasDefaultTests: true }, 'was last graded with a suite'],
  ['1 lab 1', { typedColumn: 'Lab 1' }, 'used to select "Lab 1"'],
])('filling "%s" with %j needs review', (key, more, sentence) =>
  expect(askAboutColumns(describeRun(key, more), { keys: [], cells: [] })).toEqual([
    expect.stringContaining(sentence),
  ]),
);
