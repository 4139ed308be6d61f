import fs from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { formatCsv, parseCsv } from '../../../class/tables/csv.ts';
import { compareGrades, changeLines } from '../../../class/term/diff.ts';
import type { JobResult } from '../../../class/job/grade-job.ts';
import type { RunTasks } from '../../../class/grading/grade-class.ts';
import { Journal } from '../../../class/grading/journal.ts';
import { readKillTestTable } from '../../../class/kill-test/kill-test.ts';
import { makeFolder, runClass, tryClass, work, writeFiles } from '../../support/class/try-class.ts';

const result = (score: number, rule?: string): JobResult => ({
  score,
  of: 10,
  scenarios: [
    { id: '1b-ghost', score, verdict: score > 0 ? 'pass' : 'fail', ...(rule && { rule }) },
  ],
  remarks: [],
});

test('a table survives a CSV round trip', () => {
  const table = [
    ['Zoë', 'a, b', 'say "hi"', 'two\nlines', ''],
    ['5', '', 'x', '', 'y'],
  ];
  expect(parseCsv(formatCsv(table))).toEqual(table);
  expect(parseCsv('a,b\n\n c ,"d"')).toEqual([
    ['a', 'b'],
    [' c ', 'd'],
  ]);
  expect(parseCsv('"Joe" Smith, "a, b"')).toEqual([['"Joe" Smith', 'a, b']]);
});

test('text that resembles a formula is escaped, but numbers are not', () => {
  const odd = ['=1+1', '+x', '-1+2', '@x', '\tx', '=HYPERLINK("http://x")'];
  const cells = parseCsv(formatCsv([odd]))[0] ?? [];
  expect(cells).toEqual(odd.map((text) => `'${text}`));
  const plain = ['-2.5', '-2,5', '+1', '-1e3', '-5%', '-'];
  expect(parseCsv(formatCsv([plain]))).toEqual([plain]);
  expect(formatCsv([[-1, 2.5]])).toBe('\uFEFF-1,2.5\r\n');
});

test('rows follow the roster order, with unlisted submitters at the end', async () => {
  const runTasks: RunTasks = async (tasks, onEnd) => {
    for (const task of tasks)
      onEnd(task, task.student === 'bert' ? new Error('no memory') : result(7));
  };
  const { read, code } = await tryClass(
    'Name,Login\nBert,bert\n"Ada, Countess",ada\nMary,mary\n',
    { 'ada.zip': work(7), 'bert.zip': work(1), 'zed/essay.txt': '', '__MACOSX/._ada.zip': '' },
    { labs: ['lab1', 'lab2'], runTasks },
  );
  expect(code).toBe(2);
  expect(read('grades.csv')).toEqual([
    ['Name', 'Login', 'lab1', 'lab2', 'remarks'],
    ['Bert', 'bert', '', '', 'lab1: not graded: no memory'],
    ['Ada, Countess', 'ada', '7', '', ''],
    ['Mary', 'mary', '', '', ''],
    ['', 'zed', '', '', expect.stringMatching(/^No lab files found.* Not on the roster.$/)],
  ]);
});

test('a student whose newest submission is rejected keeps their grade, with a remark', async () => {
  const top = makeFolder({ 'in/ada.zip': work(7) });
  await runClass(top);
  writeFiles(top, { 'in/ada.zip': 'half' });
  const { rows, said } = await runClass(top);
  const why = 'The zip "ada.zip" is damaged, or is not a zip.';
  expect(rows).toEqual([['ada', '7', `${why} The grade is from an earlier submission.`]]);
  expect(said).toContain('The grade is from an earlier submission:\n  ! ada: lab1');
});

test('a version 1.0.0 table and journal are updated under the same submission names', async () => {
  const names = ['Ilka Brandvold_5201_assignsubmission_file_', 'quennellosric_4102_90211_lab1'];
  const lines = names.map((student) => ({ student, column: 'lab1', key: '0', result: result(3) }));
  const journal = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
  const top = makeFolder({
    [`in/${names[0]}/lab1.zip`]: work(7),
    [`in/${names[1]}.zip`]: work(8),
    'grades.csv': formatCsv([
      ['student', 'lab1', 'remarks'],
      ...names.map((name) => [name, 3, '']),
    ]),
    'grades.jsonl': journal,
  });
  const before = new Journal(`${top}/grades.jsonl`).lines;
  expect((await runClass(top)).rows).toEqual(names.map((name, i) => [name, `${7 + i}`, '']));
  const changes = compareGrades(before, new Journal(`${top}/grades.jsonl`).lines);
  expect(changes.map((one) => [one.before, one.after])).toEqual([
    [3, 7],
    [3, 8],
  ]);
});

test('a grade that is missing from the journal stays in the table', async () => {
  for (const rest of ['{"stud', '']) {
    const top = makeFolder({ 'in/ada.zip': work(7), 'in/bert.zip': work(8) });
    await runClass(top);
    const [first] = fs.readFileSync(`${top}/grades.jsonl`, 'utf8').split('\n');
    writeFiles(top, { 'grades.jsonl': `${first}\n${rest}`, 'in/ada.zip': 'half' });
    const { scores, said, read } = await runClass(top);
    expect(scores).toEqual(['7', '8']);
    expect(read('grades.before.csv')[1]).toEqual(['ada', '7', '']);
    expect(said).toContain('was saved as grades.before.csv');
    expect(/Line 2 of .* cannot be read/.test(said)).toBe(rest !== '');
    expect(fs.readFileSync(`${top}/grades.jsonl`, 'utf8')).toContain(`${first}\n${rest}`);
    expect((await runClass(top)).said).not.toContain('was saved as');
  }
});

test('a journal in a newer format stops the command before it writes anything', async () => {
  const line = { student: 'ada', column: 'lab1', key: '0', result: { ...result(3), bonus: 1 } };
  for (const newer of [JSON.stringify(line), '{"format":2}']) {
    const top = makeFolder({ 'in/ada.zip': work(7), 'grades.jsonl': newer });
    await expect(runClass(top)).rejects.toThrow(/Line 1 of .* Update the course/);
    expect(fs.readdirSync(top).toSorted()).toEqual(['grades.jsonl', 'in']);
    expect(fs.readFileSync(`${top}/grades.jsonl`, 'utf8')).toBe(newer);
  }
});

test('a table that is locked during grading causes an error, but loses no grades', async () => {
  const top = makeFolder({ 'in/ada.zip': work(7), 'in/bert.zip': work(8) });
  const runTasks: RunTasks = async (tasks, onEnd) => {
    const locked = vi.spyOn(fs, 'renameSync').mockImplementation(() => {
      throw Object.assign(new Error('locked'), { code: 'EPERM' });
    });
    onTestFinished(() => locked.mockRestore());
    for (const task of tasks) onEnd(task, result(5));
  };
  await expect(runClass(top, { runTasks })).rejects.toThrow(
    'Close it if a spreadsheet program has it open.',
  );
  vi.mocked(fs.renameSync).mockRestore();
  const { scores, said } = await runClass(top);
  expect([scores, said]).toEqual([['5', '5'], expect.stringContaining('0 new grades')]);
});

test('a diff shows the student, the scenario and the rule', () => {
  const line = (student: string, score: number, rule?: string) => ({
    student,
    column: 'lab1',
    key: '',
    result: result(score, rule),
  });
  const older = [line('ada', 3), line('bert', 3)];
  const newer = [line('ada', 0, 'at-most-once'), line('bert', 3)];
  expect(changeLines(compareGrades(older, newer))).toEqual([
    'ada  lab1  3 → 0',
    '    1b-ghost: passes → breaks at-most-once, 3 → 0 points',
  ]);
});

test('the kill test detects a lost row, a duplicate row and a wrong score', () => {
  const rows = Array.from({ length: 30 }, (_, i) => [`student, "${i}"`, i + 1, '']);
  const table = (...lines: (string | number)[][]) =>
    readKillTestTable(formatCsv([['student', 'lab1', 'remarks'], ...lines]));
  expect(table(...rows)).toHaveLength(30);
  expect(table(...rows.slice(1))).toBe('the row for student, "0" was lost');
  expect(table(...rows, rows[4] ?? [])).toBe('student, "4" has two rows');
  expect(table(...rows.slice(1), ['student, "0"', 9, ''])).toMatch(/different student's score, 9/);
});
