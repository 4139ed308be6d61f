/** A gradebook whose columns and statuses change between runs, and the decisions that name them. */
import fs from 'node:fs';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readVersions } from '../../../class/grading/course-version.ts';
import { parseRoster } from '../../../class/people/roster.ts';
import { listKeys } from '../../../class/tables/cells.ts';
import { formatCsv, splitCsv } from '../../../class/tables/csv.ts';
import { pairColumns } from '../../../class/tables/pair-columns.ts';
import { stripStatus } from '../../../class/tables/statuses.ts';
import { Gradebook, PLATFORMS, type Platform } from '../../support/class/gradebook.ts';
import {
  CLIENT,
  makeFolder,
  readScores,
  runClass,
  work,
  writeFiles,
  zip,
  type ClassRun,
  type Files,
} from '../../support/class/try-class.ts';

const HEADER = 'submission,students,note,lab,due,points,handed in';
const LAB2 = { download: 'two', labs: ['lab2'] };

/** Grades Ada's 7 points into "Lab 1". Bo's late work is worth 5, and Cy submits nothing. */
async function startTerm(platform: Platform, files: Files = {}, flags: ClassRun = {}) {
  const book = new Gradebook(platform, ['ada', 'bo', 'cy']);
  const [lab, second] = [book.add('Lab 1'), book.add('MapReduce')];
  const top = makeFolder({
    'in/ada.zip': work(7),
    'late/bo.zip': work(5),
    'two/ada.zip': zip({ 'labs/lab2-mapreduce/worker.ts': '9' }),
    ...files,
  });
  let table: string[][] = [];
  async function run(typed: ClassRun = {}, columns = book.columns) {
    writeFiles(top, { 'roster.csv': book.export(columns) });
    const { code, said, read } = await runClass(top, typed);
    table = read('grades.csv');
    const grades = book.readGrades(table);
    return { code, said, cells: columns.map((_, i) => grades.map((row) => row[i]).join()) };
  }
  function edit(login: string, text: string): void {
    const row =
      table.find((cells) => cells.some((cell) => cell.replace(/^#|@.*/, '') === login)) ?? [];
    row[book.format.header.length] = text;
    writeFiles(top, { 'grades.csv': formatCsv(table) });
  }
  const decide = (...rows: string[]): void =>
    writeFiles(top, { 'grades.decisions.csv': [HEADER, ...rows, ''].join('\n') });
  const first = await run({ column: book.typeTitle(lab), ...flags });
  return {
    top,
    book,
    lab,
    second,
    first,
    run,
    edit,
    decide,
    importTable: () => book.import(table),
  };
}

describe('a column keeps its identity', () => {
  test.each(PLATFORMS)('%s: scores, edits and decisions follow a rename', async (platform) => {
    const { top, book, lab, run, edit, decide, importTable } = await startTerm(platform);
    importTable();
    edit('cy', '6');
    decide(`,ada,why,${book.typeTitle(lab)},,+1`);
    Object.assign(lab, { title: 'RPC', maximum: 200 });
    book.add('Lab 1 journal');
    writeFiles(top, { 'in/ada.zip': work(20) });
    const typed = book.format.hasIds ? {} : { column: book.typeTitle(lab) };
    expect(await run(typed)).toMatchObject({ code: 0, cells: ['21,,6', ',,', ',,'] });
  });

  test('the same --column follows the ID, and never fills a lookalike', async () => {
    const { book, lab, run } = await startTerm('Canvas');
    lab.title = 'RPC';
    const other = book.add('Lab 1 journal');
    const late = { download: 'late', column: 'Lab 1' };
    expect(await run(late)).toMatchObject({ code: 0, cells: ['7,5,', ',,', ',,'] });
    other.title = 'Lab 1';
    await expect(run(late)).rejects.toThrow('Pass the full header');
    expect((await run({ column: 'Lab 1 (8803)' })).cells).toEqual([',,', ',,', '7,5,']);
  });

  test('a column that cannot be identified stops the run', async () => {
    const { book, lab, run } = await startTerm('Moodle');
    book.add('Lab 1');
    await expect(run(LAB2)).rejects.toThrow('several columns named');
    book.columns.pop();
    lab.title = 'Lab 1 journal';
    await expect(run({ column: 'Assignment: Lab 1' })).rejects.toThrow("can't be found");
  });

  test.each<ClassRun>([{ roster: undefined }, { labs: ['lab1', 'lab2'] }])(
    'grades return to their column after a run with %j',
    async (flags) => {
      const { book, lab, run, edit, importTable } = await startTerm('Canvas');
      importTable();
      edit('cy', '6');
      expect(await run({ download: 'late', ...flags })).toMatchObject({
        code: 0,
        said: expect.stringContaining('This run leaves "Lab 1 (8801)" unchanged'),
      });
      lab.title = 'RPC';
      const filled = { code: 0, cells: ['7,5,6', '9,,'] };
      expect(await run({ ...LAB2, column: 'MapReduce' })).toMatchObject(filled);
      await run(flags);
      book.add('Lab 1 journal');
      expect(await run()).toMatchObject({ code: 0, cells: [...filled.cells, ',,'] });
    },
  );

  test.each([{}, { column: 'Lab 1' }])(
    'a longer title is recognized by its scores, with %j',
    async (flags) => {
      const { lab, run, importTable } = await startTerm('Brightspace');
      lab.title = 'Lab 1: RPC';
      await expect(run(flags)).rejects.toThrow("can't be found");
      importTable();
      const filled = { code: 0, cells: ['7,5,', ',,'] };
      expect(await run({ download: 'late', ...flags })).toMatchObject(filled);
      expect(await run(flags)).toMatchObject(filled);
    },
  );

  test('a title that passes to a new column stops every run', async () => {
    const { book, lab, run, importTable } = await startTerm('Brightspace');
    importTable();
    lab.title = 'RPC';
    book.add('Lab 1');
    for (const flags of [{ ...LAB2, column: 'MapReduce' }, { column: 'Lab 1' }, {}])
      await expect(run(flags)).rejects.toThrow('are now in "RPC');
    expect(await run({ column: 'RPC' })).toMatchObject({ code: 0, cells: ['7,,', ',,', ',,'] });
    expect(await run()).toMatchObject({ code: 0, cells: ['7,,', ',,', ',,'] });
  });

  test.each([false, true])('swapped titles stop the run (both graded: %s)', async (isGraded) => {
    const { book, lab, second, run, importTable } = await startTerm('Moodle');
    if (isGraded) await run({ ...LAB2, column: book.typeTitle(second) });
    importTable();
    [lab.title, second.title] = [second.title, lab.title];
    await expect(run({ download: 'late' })).rejects.toThrow('are now in "Assignment: MapReduce');
    expect((await run({ download: 'late', column: book.typeTitle(lab) })).code).toBe(0);
    expect(await run({ ...LAB2, column: book.typeTitle(second) })).toMatchObject({
      code: 0,
      cells: ['7,5,', '9,,'],
    });
  });

  test('the full header confirms a column whose scores also appear elsewhere', async () => {
    const { book, lab, second, run } = await startTerm('Moodle');
    second.cells['ada'] = '7';
    await expect(run()).rejects.toThrow('full header');
    const filled = { code: 0, cells: ['7,,', '7,,'] };
    expect(await run({ column: book.format.nameColumn(lab) })).toMatchObject(filled);
    expect(await run()).toMatchObject(filled);
  });

  test('equal scores in a different column mean nothing where columns have IDs', async () => {
    const { second, run } = await startTerm('Canvas');
    second.cells['ada'] = '7';
    expect((await run()).code).toBe(0);
  });

  test('a column that an old ledger left under an earlier header is found', async () => {
    const { top, lab, run, importTable } = await startTerm('Blackboard');
    importTable();
    lab.maximum = 200;
    // Version 1.5.0 saved the new header when it graded a different lab, but moved no grades.
    const ledger = fs.readFileSync(`${top}/grades.ledger.json`, 'utf8');
    const stale = ledger.replaceAll(/("roster": ?\[[^\]]*Pts: )100/g, '$1200');
    expect(stale).not.toBe(ledger);
    writeFiles(top, { 'grades.ledger.json': stale, 'in/ada.zip': work(8) });
    expect(await run()).toMatchObject({ code: 0, cells: ['8,,', ',,'] });
  });

  test('a narrower export, or none, forgets nothing about the other labs', async () => {
    const { lab, second, run, edit } = await startTerm('Blackboard');
    Object.assign(lab.cells, { ada: '0.00', cy: '1.00' });
    await run({ overwrite: true });
    edit('cy', '6');
    const narrow = await run({ ...LAB2, column: 'MapReduce' }, [second]);
    expect(narrow).toMatchObject({ code: 0, said: expect.stringContaining('no column "Lab 1') });
    await run({ labs: ['lab3'], roster: undefined });
    lab.maximum = 200;
    expect(await run(LAB2)).toMatchObject({ code: 0, cells: ['7,,6', '9,,'] });
  });

  test('an edit follows its lab from an added column into the gradebook', async () => {
    const { top, run } = await startTerm('spreadsheet', {}, { column: undefined });
    const table = fs.readFileSync(`${top}/grades.csv`, 'utf8');
    writeFiles(top, { 'grades.csv': table.replace('cy,,,', '$&6') });
    expect((await run({ column: 'Lab 1' })).cells).toEqual(['7,,6', ',,']);
  });

  test.each([
    ['Canvas', 0, '7,5,6'],
    ['Moodle', 1, ',5,'],
  ] as const)('%s: a rename without a ledger exits with %i', async (platform, code, cells) => {
    const { top, book, lab, run, edit } = await startTerm(platform);
    edit('cy', '6');
    fs.rmSync(`${top}/grades.ledger.json`);
    lab.title = 'RPC';
    const late = { download: 'late', column: book.typeTitle(lab) };
    expect(await run(late)).toMatchObject({ code, cells: [cells, ',,'] });
  });

  test("a student who leaves with only another lab's grade is reported", async () => {
    const { top, book, run } = await startTerm('spreadsheet');
    await run({ download: 'late' });
    writeFiles(top, { 'roster.csv': book.export().replace(/bo,.*\s+/, '') });
    const { code, said } = await runClass(top, { ...LAB2, column: 'MapReduce' });
    expect([code, said]).toEqual([0, expect.stringMatching(/No longer on the roster.*\n {2}bo/)]);
  });

  test('an edit that an old ledger left under an earlier header stays unused', async () => {
    const { top, lab, run, edit } = await startTerm('Canvas');
    edit('cy', '8');
    await run();
    const ledger = fs.readFileSync(`${top}/grades.ledger.json`, 'utf8');
    const stale = ledger.replace('"byHand":{"', '$&1 RPC (8801)":"6","');
    expect(stale).not.toBe(ledger);
    writeFiles(top, { 'grades.ledger.json': stale });
    lab.title = 'RPC';
    expect(await run()).toMatchObject({ code: 0, cells: ['7,,8', ',,'] });
  });

  test('an imported edit does not undo a later one', async () => {
    const { run, edit, importTable } = await startTerm('Canvas');
    edit('ada', '6');
    await run();
    importTable();
    edit('ada', '8');
    expect(await run()).toMatchObject({ code: 0, cells: ['8,,', ',,'] });
  });

  test("two labs that alternate in Moodle's Grade column recognize their scores", async () => {
    const { top, lab, run } = await startTerm('spreadsheet');
    await run({ ...LAB2, column: 'Lab 1' });
    lab.cells['ada'] = '7';
    writeFiles(top, { 'in/ada.zip': work(8) });
    expect(await run()).toMatchObject({ code: 0, cells: ['8,,', ',,'] });
  });

  test('columns are paired correctly after any change of order and settings', () => {
    const titles = fc.uniqueArray(fc.stringMatching(/^Lab [12]( \([1-3]\)| journal| \[old\])?$/), {
      minLength: 1,
    });
    const property = fc.property(fc.constantFrom(...PLATFORMS), titles, (platform, all) => {
      const book = new Gradebook(platform, ['ada']);
      const columns = all.map((title) => book.add(title));
      const listOwnKeys = () => listKeys(columns.map(book.format.nameColumn));
      const before = listOwnKeys();
      for (const column of columns) column.maximum += 50;
      if (book.format.hasIds) for (const column of columns) column.title = 'Lab 2';
      const lines = [...splitCsv(book.export(columns.slice(1).toReversed()), ',')];
      const roster = parseRoster(
        { lines, separator: ',', encoding: 'utf-8', mark: '', remarks: [] },
        '',
      );
      const pairs = pairColumns(before, [], roster);
      expect(before.map((key) => pairs.get(key))).toEqual([undefined, ...listOwnKeys().slice(1)]);
    });
    fc.assert(property, { seed: 1 });
  });
});

describe('statuses', () => {
  test.each([
    ['Needs Marking', 0, '8'],
    ['Needs Grading(7.00)', 0, '8'],
    ['In Progress (7,00)', 0, '8'],
    ['Zu benoten(7,00)', 0, '8'],
    ['Needs Grading(6.00)', 1, 'Needs Grading(6.00)'],
    ['Zu benoten', 1, 'Zu benoten'],
    ['EX', 0, 'EX'],
  ])('after a resubmission, "%s" exits with %i once and gives %s', async (status, code, cell) => {
    const { top, lab, run } = await startTerm('Blackboard');
    lab.cells['ada'] = status;
    writeFiles(top, { 'in/ada.zip': work(8) });
    const cells = [`${cell},,`, ',,'];
    expect([await run(), await run()]).toMatchObject([
      { code, cells },
      { code: 0, cells },
    ]);
  });

  test('a status yields exactly its score, and other text is left alone', () => {
    const words = fc.stringMatching(/^[A-Zé需][a-zü ]{0,12}$/);
    const score = fc.stringMatching(/^\d{1,3}([.,]\d\d)?$/);
    const property = fc.property(words, score, (text, points) => {
      expect(stripStatus('1 Lab |66120', `${text}(${points})`)).toBe(points);
      expect(stripStatus('1 Lab |66120', text)).toBe(text);
      expect(stripStatus('1 Lab', `${text}(${points})`)).toBe(`${text}(${points})`);
    });
    fc.assert(property, { seed: 1 });
  });

  test('a grade that was cleared or blocked in a different column is reported', async () => {
    const { lab, run, importTable } = await startTerm('Canvas');
    await run({ download: 'late' });
    importTable();
    expect((await run({ ...LAB2, column: 'MapReduce' })).said).not.toContain('Importing');
    delete lab.cells['ada'];
    lab.cells['bo'] = '0';
    const { code, said } = await run(LAB2);
    expect(code).toBe(1);
    expect(said).toMatch(/fill in .* "Lab 1 .*\n.*\(ada\): 7\n[^]*\(bo\): "0" in "Lab 1/);
  });
});

describe('the decisions file', () => {
  test.each([
    [',ada,why,lab1,,+1', [0, 0], '8'],
    [',ada,why,Lab 1 (8801),,+1', [0, 0], '8'],
    [',ada,why,lab3b1+lab3b2,,+1', [0, 0], '7'],
    [',ada,why,MapReduce,,+1', [1, 0], '7'],
    [',ada,why,Lab 01,,+1', [1, 1], '7'],
    [',ada,why,lab9,,+1', [1, 1], '7'],
    [',ada,why,lab1a,2026-03-09', [1, 1], '7'],
    [',cy,why,lab1,,+1', [1, 0], '7'],
    ['adda.zip,-', [1, 0], '7'],
    ['bo,bo + cy', [0, 0], '7'],
  ])('the row %s exits with %j', async (row, codes, score) => {
    const { run, decide } = await startTerm('Canvas');
    decide(row);
    const [first, second] = [await run(), await run()];
    expect([first.code, second.code, second.cells[0]]).toEqual([...codes, `${score},,`]);
    expect(first.said.includes('Line 2')).toBe(first.code === 1 || row.startsWith('bo'));
  });

  test('a name that two columns have had applies to neither', async () => {
    const { lab, second, run, decide } = await startTerm('Canvas');
    await run({ ...LAB2, column: 'MapReduce' });
    [lab.title, second.title] = ['MapReduce', 'RPC'];
    decide(',ada,why,MapReduce,,+1');
    expect(await run()).toMatchObject({ code: 1, cells: ['7,,', '9,,'] });
  });

  test('a row for the column that a lab has left needs review', async () => {
    const { run, decide } = await startTerm('Canvas', {}, { column: 'MapReduce' });
    decide(',ada,why,MapReduce,,+1');
    expect(await run({ column: 'Lab 1' })).toMatchObject({ code: 1, cells: ['7,,', ',,'] });
  });

  test('a typed path is remembered before its file has rows, in any column order', async () => {
    const { top, run, decide } = await startTerm('Canvas');
    const codes = [(await run({ decisions: `${top}/term.csv` })).code, (await run()).code];
    writeFiles(top, {
      'term.csv': 'points,note,lab,students,submission\n+2,why,lab1,ada,\n',
      'in/zed.zip': work(1),
    });
    expect([codes, await run()]).toMatchObject([[0, 0], { code: 0, cells: ['9,,', ',,'] }]);
    expect(fs.readFileSync(`${top}/term.csv`, 'utf8')).toMatch(/\n,Not on the roster\.,,,zed\r\n$/);
    decide(',ada,why,lab1,,+1');
    const review = { code: 1, said: expect.stringContaining('Move the row') };
    expect([await run(), await run()]).toMatchObject([review, review]);
  });

  test("a shared file's unknown column needs review only once", async () => {
    const { top, run } = await startTerm('Canvas', {
      'term.csv': `${HEADER}\n,ada,why,raft-tests,,+1`,
    });
    expect([(await run({ decisions: `${top}/term.csv` })).code, (await run()).code]).toEqual([
      1, 0,
    ]);
  });

  test.each([',ada,five more points', 'ada.zip,ada,+5 for the report'])(
    'the row %s changes no grade, and needs review once',
    async (row) => {
      const { run, decide } = await startTerm('Canvas');
      decide(row);
      const first = await run();
      expect(first.said).toContain("wasn't applied");
      expect([first.code, (await run()).code]).toEqual([1, 0]);
    },
  );

  test('a row that a shared file came with needs review once if it matches nothing', async () => {
    const { top, run } = await startTerm('Canvas', { 'term.csv': `${HEADER}\nadda,-` });
    const first = await run({ decisions: `${top}/term.csv` });
    expect([first.code, (await run()).code]).toEqual([1, 0]);
  });

  test('a number or date under an unknown header needs review once', async () => {
    const { top, run } = await startTerm('Canvas');
    const codes = [];
    for (const cell of ['Kim', '2026-03-09', '2026-03-09']) {
      writeFiles(top, { 'grades.decisions.csv': `submission,students,until\nada,ada,${cell}` });
      codes.push((await run()).code);
    }
    expect(codes).toEqual([0, 1, 0]);
  });

  test("a shared file's new row needs review once, unless a run added it", async () => {
    const { top, run } = await startTerm('Canvas');
    const codes = [];
    for (const row of ['zed,cy,Not on the roster.', 'adda,-', 'adda,-']) {
      writeFiles(top, { 'term.csv': `${HEADER}\n${row}` });
      codes.push((await run({ decisions: `${top}/term.csv` })).code);
    }
    expect(codes).toEqual([0, 1, 0]);
  });

  test('a submission time that the platform contradicts needs review', async () => {
    const { run, decide } = await startTerm('Blackboard', {
      'bb/Lab 1_cy_attempt_2026-03-06-10-00-00_a.zip': work(4),
    });
    decide(',cy,by mail,lab1,,,2026-03-04 10:00');
    expect(await run({ download: 'bb' })).toMatchObject({
      code: 1,
      said: expect.stringContaining('takes priority'),
    });
  });

  test('make-up work on Canvas questions the deadline only once', async () => {
    const { run, decide } = await startTerm('Canvas');
    decide(',ada,incomplete,lab1,2026-05-20,,2026-05-18 10:00');
    const late = { due: '2026-03-04', late: '50%' };
    expect([await run(late), await run(late)]).toMatchObject([
      { code: 1 },
      { code: 0, cells: ['7,,', ',,'] },
    ]);
  });
});

describe('outdated grades', () => {
  test("what a suite shows isn't part of its tests' version", () => {
    const [base, ...others] = [
      '',
      ", shows: 'claim'",
      ", shows: 'nothing', showsFor: { a: 'claim' }",
      ', withCourse: true',
    ].map((more) =>
      readVersions(new Map([['lab.ts', Buffer.from(`export default { lab: 'lab1'${more} };`)]])),
    );
    expect(others.map(({ tests }) => tests === base?.tests)).toEqual([true, true, false]);
    expect(others.map(({ course }) => course)).not.toContain(base?.course);
  });

  test('an attempt that a new download has overwritten is reported as such', async () => {
    const { top, run } = await startTerm('Canvas', { 'in/bo.zip': work(5) });
    fs.rmSync(`${top}/in/bo.zip`);
    expect((await run({ salt: 'new' })).said).toMatch(
      /earlier copy of \S*in, since overwritten: .*bo/,
    );
  });

  test('a gradebook value that equals an outdated score is not a manual grade', async () => {
    const { lab, run } = await startTerm('Canvas');
    lab.cells['bo'] = '5.00';
    await run({ download: 'late' });
    expect(await run({ salt: 'new' })).toMatchObject({
      code: 1,
      said: expect.stringMatching(/late: .*bo/),
    });
  });
});

test('an edit under the old header is kept, even if it is made during the run', async () => {
  const { lab, run, edit } = await startTerm('Canvas', { 'late/ada.zip': zip({ [CLIENT]: '7' }) });
  lab.title = 'RPC';
  const runTasks: ClassRun['runTasks'] = (tasks, onEnd) => {
    edit('cy', '6');
    return readScores(tasks, onEnd);
  };
  expect(await run({ download: 'late', runTasks })).toMatchObject({
    code: 0,
    cells: ['7,5,6', ',,'],
  });
});
