/** Updating a grade table: late work, manual grades, roster changes and decisions. */
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { readOneSubmission } from '../../../uploads/download/read-one-submission.ts';
import { formatCsv } from '../../../class/tables/csv.ts';
import { classCommand } from '../../../cli/commands/class/class.ts';
import { readTargets } from '../../../cli/commands/class/read-class-args.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import {
  makeFolder,
  ROSTERS,
  runClass,
  tryClass,
  within,
  work,
  writeFiles,
  zip,
  type ClassRun,
  type Files,
} from '../../support/class/try-class.ts';
import { captureOutput } from '../../support/capture-output.ts';

const start = (roster: string, files: Files, more: Files = {}): string =>
  makeFolder({ 'roster.csv': roster, ...within('in', files), ...more });
const readText = (file: string): string => fs.readFileSync(file, 'utf8');
const edit = (file: string, old: string | RegExp, text: string): void =>
  fs.writeFileSync(file, readText(file).replace(old, text));
const decide = (...lines: string[]): Files => ({
  'grades.decisions.csv': ['submission,students,note,lab,due,points,handed in', ...lines, ''].join(
    '\n',
  ),
});
const blackboard = (login: string, day: string): string =>
  `Lab 1_${login}_attempt_2026-03-${day}-10-00-00_a.zip`;
const LATE = { due: '2026-03-04', late: '10%/day' };

async function diff(top: string, older: string, newer: string): Promise<string> {
  const words = ['diff', `${top}/${older}`, `${top}/${newer}`];
  return (await captureOutput(() => classCommand({ words, flags: {} }))).lines.join('\n');
}

test('grading late work, a second lab or a second table preserves existing results', async () => {
  const top = start(
    ROSTERS.blackboard(),
    { [blackboard('ibrand', '05')]: work(7) },
    {
      'late/tmarsk.zip': work(8),
      'two/oquen/labs/lab2-mapreduce/worker.ts': '9',
      ...decide(',ibrand,why,lab1,,+1'),
    },
  );
  const reports = `${top}/reports`;
  await runClass(top, { reports, due: '2026-03-04' });
  const before = readText(`${top}/grades.csv`);
  const { scores, said } = await runClass(top, { download: 'late', reports });
  expect(scores).toEqual(['8', '', '8']);
  expect(said).toContain(
    'Changed: 1 cell in "lab1". The previous table was saved as grades.before.csv.',
  );
  expect(readText(`${top}/grades.before.csv`)).toBe(before);

  const { rows } = await runClass(top, { download: 'two', labs: ['lab2'], reports });
  expect(rows.map((row) => row.slice(-3, -1).join())).toEqual(['8,', ',9', '8,']);
  const { read } = await runClass(top, { download: 'late', out: `${top}/other.csv`, reports });
  expect(readText(`${reports}/ibrand/lab1.txt`)).toContain('7 → 8: why.');
  expect(read('reports/hand-ins.csv').map(String)).toContainEqual(
    expect.stringMatching(/^ibrand,.*,lab1,8,.*,yes,601,/),
  );
  expect(readText(`${reports}/index.html`).match(/<h2>lab\d/g)).toHaveLength(3);
});

test('a manual grade in the gradebook is kept until --overwrite replaces it', async () => {
  const top = start('Login,Lab\nibrand,EX\noquen,4\ntmarsk,-\n', {
    'ibrand.zip': work(1),
    'oquen.zip': work(2),
    'tmarsk.zip': work(3),
  });
  const fill = async (run?: ClassRun) => {
    const { rows, said } = await runClass(top, { column: 'Lab', ...run });
    return { cells: rows.map(([, cell]) => cell), said };
  };
  const first = await fill();
  expect(first.cells).toEqual(['EX', '4', '3']);
  expect(first.said).toContain('ibrand: Kept the manual grade "EX"; the computed score is 1.');
  writeFiles(top, {
    'roster.csv': 'Login,Lab\nibrand,EX\noquen,4\ntmarsk,3.00\n',
    'in/tmarsk.zip': work(9),
  });
  expect((await fill()).cells).toEqual(['EX', '4', '9']);
  expect((await fill({ overwrite: true, student: 'oquen' })).cells).toEqual(['EX', '2', '9']);
  expect((await fill()).cells).toEqual(['EX', '2', '9']);
});

test('cells, remarks, columns and rows added by the instructor are preserved', async () => {
  const top = start(ROSTERS.plain(), { 'ibrand.zip': work(7), 'oquen.zip': work(8) });
  await runClass(top);
  const table =
    'NAME;LOGIN;LAB1;remarks;Oral\nOsric Quennell;oquen;8,0;;A\n' +
    'Ilka Brandvold;ibrand;EX;ill\nJo Li;jli;5\n';
  writeFiles(top, { 'grades.csv': table, 'in/ibrand.zip': work(1), 'in/oquen.zip': work(2) });
  await runClass(top);
  expect((await runClass(top)).rows.map(String)).toEqual([
    'Ilka Brandvold,ibrand,EX,,Kept the manual grade "EX"; the computed score is 1. ill',
    'Osric Quennell,oquen,2,A,',
    'Tova Marsk,tmarsk,,,',
    'Jo Li,jli,5,,Not on this roster.',
  ]);
  edit(`${top}/grades.csv`, 'EX', '');
  expect((await runClass(top)).rows[0]?.[2]).toBe('1');
  edit(`${top}/grades.csv`, 'Name,Login', 'Who,Account');
  await expect(runClass(top)).rejects.toThrow('no longer has any column');
});

test('an edit made while grading is in progress is preserved', async () => {
  const top = start(ROSTERS.plain(), { 'ibrand.zip': work(7) });
  const runTasks: ClassRun['runTasks'] = async ([task], onEnd) => {
    edit(`${top}/grades.csv`, 'oquen,', 'oquen,EX');
    if (task) onEnd(task, { score: 7, of: 100, scenarios: [], remarks: [] });
  };
  expect((await runClass(top, { runTasks })).scores).toEqual(['7', 'EX', '']);
});

test("one lab's grades are cleared when a different lab takes over the column", async () => {
  const top = start(
    'Login,Grade\nibrand,\noquen,\n',
    { 'ibrand.zip': work(7) },
    { 'two/oquen/labs/lab2-mapreduce/worker.ts': '9' },
  );
  await runClass(top, { column: 'Grade' });
  const { rows } = await runClass(top, { column: 'Grade', download: 'two', labs: ['lab2'] });
  expect(rows.map(String)).toEqual(['ibrand,', 'oquen,9']);
});

test('a roster change never moves a grade to a student with the same name', async () => {
  const top = start('Name,Login\nWei Chen,wchen1\n', { 'Wei Chen.zip': work(7) });
  await runClass(top);
  writeFiles(top, { 'roster.csv': 'Name,Login\nWei Chen,wchen2\n' });
  expect(await runClass(top)).toMatchObject({ code: 1, scores: ['', '7'] });

  const rows = 'Wei Chen,Monday\nWei Chen,Friday\n';
  const other = start(
    `Name,Section\n${rows}`,
    { 'Wei Chen.zip': work(7) },
    decide('Wei Chen,line 3'),
  );
  await runClass(other);
  writeFiles(other, { 'roster.csv': `Name,Section\nAda Arnholt,Monday\n${rows}` });
  const { code, scores, said } = await runClass(other);
  expect([code, scores]).toEqual([1, ['', '', '7']]);
  expect(said).toContain('That student is now on line 4.');
});

test("a team's last upload counts for all its members", async () => {
  const files = { [blackboard('ibrand', '03')]: work(1), [blackboard('oquen', '04')]: work(7) };
  for (const line of ['ibrand,ibrand + oquen + tmarsk', ',ibrand + oquen + tmarsk'])
    expect((await runClass(start(ROSTERS.blackboard(), files, decide(line)))).scores).toEqual([
      '7',
      '7',
      '7',
    ]);
  const group = (name: string, day: number): string =>
    `9001-7310 - Team 4 - ${name} - Mar ${day}, 2026 1012 AM/a.zip`;
  const { scores, said } = await tryClass(ROSTERS.brightspace(), {
    [group('Ilka Brandvold', 3)]: work(1),
    [group('Osric Quennell', 4)]: work(7),
  });
  expect([scores, said]).toEqual([['7', '7', ''], expect.stringContaining('"Team 4" is a group')]);
});

test('version numbers in file names must agree with modification times', async () => {
  const files = { 'ibrand_10.zip': work(7), 'ibrand_9.zip': work(1) };
  expect(await tryClass(ROSTERS.plain(), files)).toMatchObject({ code: 1, scores: ['', '', ''] });
  expect(
    (await runClass(start(ROSTERS.plain(), files, decide('ibrand_10.zip,ibrand')))).scores[0],
  ).toBe('7');
});

test('with --late, the on-time attempt counts, and decisions persist across runs', async () => {
  const top = start(
    ROSTERS.blackboard(),
    {
      [blackboard('ibrand', '04')]: work(70),
      [blackboard('ibrand', '09')]: work(10),
      [blackboard('oquen', '06')]: work(50),
      [blackboard('tmarsk', '07')]: work(90),
    },
    {
      'late/tmarsk.zip': work(60),
      ...decide(',tmarsk,ill,lab1,9.3.2026', ',oquen,Our mistake,lab1,,+2.5'),
    },
  );
  expect((await runClass(top)).scores).toEqual(['10', '52.5', '90']);
  const reports = `${top}/reports`;
  expect((await runClass(top, { ...LATE, reports })).scores).toEqual(['70', '42.5', '90']);
  expect(readText(`${reports}/oquen/lab1.txt`)).toMatch(
    /34 h 1 min late, .* 20%: 50 → 40\.\n.*40 → 42.5: Our mistake\.\nYour grade is 42.5/,
  );
  expect(readText(`${reports}/tmarsk/lab1.txt`)).toContain(
    'Individual deadline: 2026-03-09 23:59.',
  );
  const { rows } = await runClass(top, { download: 'late', column: 'Lab 1', late: '0' });
  expect(rows.map((row) => row.join().split('\t').at(-1))).toEqual(['"70"', '"42.5"', '"60"']);
});

test('an unknown penalty needs review until the decisions file gives the time', async () => {
  const top = start(ROSTERS.canvas(), {
    'b_4101_901_a.zip': work(70),
    'q_LATE_4102_902_a.zip': work(50),
  });
  const grade = async (late: string) => {
    const { code, scores } = await runClass(top, { ...LATE, late });
    return [code, ...scores.slice(2, 4)];
  };
  expect(await grade('5/day')).toEqual([1, '70', '']);
  expect(await grade('50%')).toEqual([0, '70', '25']);
  writeFiles(top, decide(',oquen,,,,,2026-03-06 09:00'));
  expect(await grade('5/day')).toEqual([0, '70', '40']);
});

test.each([
  ['2026-03-05 03:12:00 UTC', '2026-03-04T23:59-05:00', '', '50'],
  ['2026-03-05 05:12:00 UTC', '2026-03-04T23:59-05:00', '', '45'],
  ['2026-03-05 03:12:00 UTC', '2026-03-04T23:59', '', ''],
  ['7 March 2026 1:05 PM', '2026-03-04T23:59Z', '', ''],
  [
    '7 March 2026 1:05 PM',
    '2026-03-04',
    ' - Extension granted until: Monday 9 March 2026 11:59 PM',
    '50',
  ],
  ['7 March 2026 1:05 PM', '2026-03-04', ' - Extension granted until: 09/03/2026', ''],
])('submitted at %s, due at %s%s, 50 points become "%s"', async (time, due, more, score) => {
  const roster =
    `Identifier,Full name,Status,Last modified (submission)\n` +
    `Participant 5201,Jo Li,Submitted${more},${time}\n`;
  const files = { 'Jo Li_5201_assignsubmission_file/a.zip': work(50) };
  expect((await tryClass(roster, files, { ...LATE, due })).scores).toEqual([score]);
});

test.each([
  ['submission,students,note\nibrand,ibrand,oquen,tmarsk', /Line 2 .* "oquen" outside the/],
  ['submission,students,note,points\n,ibrand,why,1,5', /Line 2 .* more cells/],
  ['submission,students,note,points\n,ibrand,,5', /needs a reason/],
  ['submission,students,note,points\n,ibrand,why,=68', /"=68" is not a score adjustment/],
  ['submission,students,note,due\n,ibrand,,3/9/2026', /"3\/9\/2026" is invalid or ambiguous/],
  ['submission,students,note,due\n,nobody,,2026-03-09', /"nobody" doesn't match exactly one/],
])('an invalid decision stops the run: %#', async (text, sentence) => {
  const top = start(ROSTERS.plain(), { 'ibrand.zip': work(7) }, { 'grades.decisions.csv': text });
  await expect(runClass(top)).rejects.toThrow(sentence);
});

test('the decisions path is remembered, and a missing file is reported', async () => {
  const text = 'submission,students,note,lab,points\n,ibrand,why,lab1,to 68\n,ibrand,why,lab2,5\n';
  const top = start(ROSTERS.plain(), { 'ibrand.zip': work(7) }, { 'all.csv': text });
  await expect(runClass(top, { decisions: `${top}/al.csv` })).rejects.toThrow("Can't find");
  await runClass(top, { decisions: `${top}/all.csv` });
  expect((await runClass(top)).scores[0]).toBe('68');
  await expect(runClass(top, { decisions: `${top}/al.csv` })).rejects.toThrow("Can't find");
});

test('a version 1.1.0 table keeps its cells, and diff matches students across tables', async () => {
  const line = (student: string, score: number): string => {
    const result = { score, of: 100, scenarios: [], remarks: [] };
    return `${JSON.stringify({ student, column: 'lab1', key: '0', result })}\n`;
  };
  const journal =
    line('brandvoldilka_4101_901_a', 25) +
    line('quennellosric_4102_902_a', 30) +
    line('marsktova_4103_903_a', 35);
  const table = formatCsv([
    ['Name', 'Login', 'lab1', 'remarks'],
    ['Ilka Brandvold', 'ibrand', 25, ''],
    ['Osric Quennell', 'oquen', 31, ''],
    ['Tova Marsk', 'tmarsk', 35, ''],
  ]);
  const files = {
    'brandvoldilka_LATE_4101_911_a.zip': work(80),
    'quennellosric_4102_902_a.zip': work(30),
  };
  const top = start(ROSTERS.plain(), files, {
    'grades.csv': table,
    'grades.jsonl': journal,
    'old.jsonl': journal,
  });
  expect((await runClass(top)).scores).toEqual(['80', '31', '35']);
  expect(await diff(top, 'old.csv', 'grades.csv')).toBe('ibrand  lab1  25 → 80\n1 changed score.');
  writeFiles(top, { 'late/ibrand.zip': work(90) });
  await runClass(top, { download: 'late', out: `${top}/new.csv` });
  expect(await diff(top, 'grades.csv', 'new.csv')).toContain('ibrand  lab1  80 → 90');
});

test.each([['ibrand'], ['ibrand', 'oquen']])(
  'diff compares each column of two tables without a ledger: %s',
  async (...logins) => {
    const write = (first: number) =>
      Object.fromEntries(
        logins.flatMap((login) => [
          [`${login}/labs/lab1-rpc/client.ts`, `${login === 'ibrand' ? first : 5}`],
          [`${login}/labs/lab2-mapreduce/worker.ts`, '9'],
        ]),
      );
    const top = start(ROSTERS.plain(), write(7), within('again', write(8)));
    const labs = ['lab1', 'lab2'];
    await runClass(top, { labs });
    await runClass(top, { labs, download: 'again', out: `${top}/new.csv` });
    for (const name of ['grades', 'new']) fs.rmSync(`${top}/${name}.ledger.json`);
    expect(await diff(top, 'grades.csv', 'new.csv')).toBe('ibrand  lab1  7 → 8\n1 changed score.');
  },
);

test('parts and steps can be combined into one column', () => {
  const read = (words: string[], column?: string) =>
    readTargets(words, column ? { column } : {}).map(
      ({ part, pieces }) => pieces?.join() ?? part?.id,
    );
  expect(read(['lab1a', 'lab1b'])).toEqual(['A', 'B']);
  expect(read(['lab1a', 'lab1b'], 'Lab 1')).toEqual(['A,B']);
  expect(read(['lab3b2+lab3b1', 'lab3b3'])).toEqual(['B1,B2', 'B3']);
  expect(() => read(['lab1a+lab2a'])).toThrow('one lab');
});

test('one submission is read straight from the download', async () => {
  const top = makeFolder({ 'all.zip': zip({ 'Lab 1/ada.zip': work(7), 'Lab 1/bo.zip': work(8) }) });
  const read = (inner: string) => readOneSubmission(findLab('lab1'), `${top}/all.zip`, inner);
  expect(await read('Lab 1/bo.zip')).toMatchObject({
    labs: { lab1: { files: { 'client.ts': '8' } } },
  });
  expect(await read('cy.zip')).toMatchObject({
    message: expect.stringContaining('"cy.zip" isn\'t in the download'),
  });
});

test('regrading an old download never replaces a newer attempt', async () => {
  const top = start(ROSTERS.plain(), { 'ibrand.zip': work(1) }, { 'old/ibrand.zip': work(1) });
  await runClass(top);
  writeFiles(top, { 'in/ibrand.zip': work(7) });
  await runClass(top);
  await runClass(top, { download: 'old' });
  const { scores, said } = await runClass(top, { download: 'old' });
  expect([scores[0], said]).toEqual(['7', expect.stringContaining('from an earlier run counts')]);
  writeFiles(
    top,
    decide('old/ibrand.zip,ibrand,,,,,2026-03-04 10:00', ',ibrand,,,,,2026-03-06 10:00'),
  );
  expect((await runClass(top, LATE)).scores[0]).toBe('5.6');
});

test("--overwrite for one student keeps a teammate's manual grade", async () => {
  const files = { 'ibrand.zip': work(7) };
  const top = start('Login,Lab\nibrand,4\noquen,EX\n', files, decide(',ibrand + oquen'));
  const { rows } = await runClass(top, { column: 'Lab', overwrite: true, student: 'ibrand' });
  expect(rows.map(String)).toEqual(['ibrand,7', 'oquen,EX']);
});

test('moving a lab to a different column leaves imported scores in the old column', async () => {
  const top = start('Login,First,Again\nibrand,,\n', { 'ibrand.zip': work(7) });
  await runClass(top, { column: 'First' });
  writeFiles(top, { 'roster.csv': 'Login,First,Again\nibrand,7,\n', 'in/ibrand.zip': work(9) });
  const { rows, said } = await runClass(top, { column: 'Again' });
  expect(rows.map(String)).toEqual(['ibrand,7,9']);
  expect(said).toContain('Moved lab1 from "First" to "Again".');
  expect((await runClass(top, { column: 'First' })).rows.map(String)).toEqual(['ibrand,9,']);
});

test('manual grades stay with their lab when two labs alternate in one column', async () => {
  const top = start(
    'Login,Grade\nibrand,\noquen,\n',
    { 'ibrand.zip': work(7) },
    { 'two/oquen/labs/lab2-mapreduce/worker.ts': '9' },
  );
  const fill = async (run?: ClassRun) =>
    (await runClass(top, { column: 'Grade', ...run })).rows.map(String);
  await fill();
  writeFiles(top, { 'grades.csv': 'Login,Grade\nibrand,8\noquen,5\n' });
  expect(await fill({ download: 'two', labs: ['lab2'] })).toEqual(['ibrand,', 'oquen,9']);
  expect(await fill()).toEqual(['ibrand,8', 'oquen,5']);
});

test("a manually entered time doesn't apply to a student's next attempt", async () => {
  const time = 'ibrand,,,,,2026-03-04 10:00';
  const top = start(ROSTERS.plain(), { 'ibrand.zip': work(50) }, decide(`,${time}`));
  await runClass(top, LATE);
  writeFiles(top, { 'late/ibrand.zip': work(90) });
  const again = () => runClass(top, { ...LATE, download: 'late' });
  expect(await again()).toMatchObject({ code: 1, scores: ['50', '', ''] });
  writeFiles(top, decide(`in/ibrand.zip,${time}`, 'late/ibrand.zip,ibrand,,,,,2026-03-09 10:00'));
  expect(await again()).toMatchObject({ code: 0, scores: ['50', '', ''] });
});

test('an adjustment for lab2 is not applied to a different lab in the column "Lab 2"', async () => {
  const lines = decide(',ibrand,why,lab2,,+5', ',ibrand,why,Lab 2,,+1');
  const top = start('Login,Lab 2\nibrand,\n', { 'ibrand.zip': work(7) }, lines);
  expect((await runClass(top, { column: 'Lab 2' })).rows.map(String)).toEqual(['ibrand,8']);
});

test("the name in Blackboard's receipt must not belong to a different student", async () => {
  const grade = (name: string) =>
    tryClass(ROSTERS.blackboard(), {
      [blackboard('ibrand', '03')]: work(7),
      [blackboard('ibrand', '03').replace('_a.zip', '.txt')]: `Name: ${name} (ibrand)\r\n`,
    });
  expect(await grade('Osric Quennell')).toMatchObject({ code: 1, scores: ['', '', ''] });
  expect(await grade('Ilka Newname')).toMatchObject({ code: 0, scores: ['7', '', ''] });
});

test('with --base solution, a rejected earlier lab costs no points', async () => {
  const files = {
    'ibrand/a/lab3-raft/raft.ts': '1',
    'ibrand/b/lab3-raft/raft.ts': '2',
    'ibrand/labs/lab4-kv/server.ts': '7',
  };
  const grade = (run?: ClassRun) => tryClass(ROSTERS.plain(), files, { labs: ['lab4'], ...run });
  expect((await grade()).remarks[0]).toContain('It runs on lab3, which is refused');
  expect((await grade({ base: 'solution' })).scores[0]).toBe('7');
});

test('reassigning a submission removes its version 1.1.0 grade and report', async () => {
  const result = { score: 7, of: 100, scenarios: [], remarks: [] };
  const line = { student: 'ibrand', column: 'lab1', key: '0', result };
  const top = start(
    ROSTERS.plain(),
    { 'ibrand.zip': work(7) },
    {
      'grades.csv': 'Name,Login,lab1,remarks\nIlka Brandvold,ibrand,7,\nOsric Quennell,oquen,,\n',
      'grades.jsonl': `${JSON.stringify(line)}\n`,
      'reports/.reports.json': '{"lab1":["ibrand/lab1.txt","tmarsk/lab1.txt"]}',
      'reports/ibrand/lab1.txt': 'old',
      'reports/tmarsk/lab1.txt': 'of another table',
      ...decide('ibrand.zip,oquen'),
    },
  );
  expect((await runClass(top, { reports: `${top}/reports` })).scores).toEqual(['', '7', '']);
  const has = (login: string): boolean => fs.existsSync(`${top}/reports/${login}/lab1.txt`);
  expect([has('ibrand'), has('tmarsk')]).toEqual([false, true]);
});

test('a roster change never swaps the report folders of similar email addresses', async () => {
  const rows = 'wei@a.org\nwei@b.org\n';
  const lines = decide(',wei@a.org,why,lab1,,+1', ',wei@b.org,why,lab1,,+2');
  const top = start(
    `Email\n${rows}`,
    { 'wei@a.org.zip': work(7), 'wei@b.org.zip': work(1) },
    lines,
  );
  const listReports = async () => {
    const { read } = await runClass(top, { reports: `${top}/reports` });
    return read('reports/hand-ins.csv').flatMap((row) => (row[3] ? `${row[0]} ${row.at(-1)}` : []));
  };
  const before = await listReports();
  expect(before).toHaveLength(3);
  writeFiles(top, { 'roster.csv': `Email\nada@a.org\n${rows}` });
  expect(await listReports()).toEqual(before);
});
