/** Like advice.test.ts, for the messages that most terms never see. */
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { nameClassFiles } from '../../../class/tables/class-files.ts';
import { lockTable } from '../../../class/tables/table-lock.ts';
import { gradeSubmissions } from '../../../cli/commands/class/grade-submissions.ts';
import { restoreCommand } from '../../../cli/commands/class/restore.ts';
import { openOwnSalt } from '../../../course/own-salt.ts';
import { LATE, MAIL, POLICY } from '../../support/class/canvas-term.ts';
import {
  expectUsageErrors,
  followAdvice,
  gradeTwice,
  remove,
  restore,
  startWithManualGrades,
  STUB,
  useSuite,
} from '../../support/class/follow-advice.ts';
import { HEADER, startTerm } from '../../support/class/start-term.ts';
import { stubSuite } from '../../support/class/stub-suites.ts';
import {
  makeFolder,
  NEW_SALT,
  readScores,
  ROSTERS,
  runClass,
  work,
  writeFiles,
  zip,
} from '../../support/class/try-class.ts';
import { writeWorkbookFiles } from '../../support/class/write-workbook.ts';

const read = ({ top }, name) => fs.readFileSync(`${top}/${name}`, 'utf8');

/** Removes a field from the ledger, as if an earlier release had written it. */
function forgetField(term, field) {
  const { [field]: _, ...ledger } = JSON.parse(read(term, 'grades.ledger.json'));
  writeFiles(term.top, { 'grades.ledger.json': JSON.stringify(ledger) });
}

/** Grades Eve's work, with an export that lists only her section. */
function gradeOtherSection(term, flags = {}) {
  term.omitted = ['ada', 'bert', 'cy', 'dee'];
  term.export();
  term.omitted = [];
  fs.appendFileSync(`${term.top}/roster.csv`, '"Wu, Eve",5000,eve,DS 2,,\n');
  writeFiles(term.top, { 'other/wueve_5000_9900_a.zip': work(40) });
  return term.grade({ download: 'other', ...flags }, { exports: false });
}

/** Gives each part of the lab a column, with a penalty of 20% for Part A. */
async function addParts(term, penaltyOfB) {
  term.book.add('A');
  term.book.add('B');
  term.mail('dee', 70, LATE);
  await term.grade({ ...MAIL, ...POLICY, labs: ['lab1a'], column: 'A' });
  await term.grade({ ...MAIL, ...POLICY, labs: ['lab1b'], column: 'B', late: penaltyOfB });
}

const gradeParts = (term, ...labs) => term.grade({ ...MAIL, labs, column: undefined });

async function gradeEachPart(term, gradeInA, gradeInB) {
  expect((await gradeParts(term, 'lab1a')).code).toBe(0);
  const result = await gradeParts(term, 'lab1b');
  const cells = term.book.columns.slice(2).map((column) => column.cells);
  expect(cells).toEqual([{ dee: gradeInA }, { dee: gradeInB }]);
  return result;
}

/** Runs with the default seeds give ten more points, so a grade shows whether it had a salt. */
const BY_SALT = {
  runTasks: (tasks, onEnd) =>
    readScores(tasks, (task, result) => {
      const { salt, seedKey } = task.job.settings;
      onEnd(task, { ...result, score: result.score + ((salt ?? seedKey) ? 0 : 10) });
    }),
};

const ADVICE = {
  'correct a suite that has untracked inputs': {
    async provoke(term) {
      await useSuite(term);
      term.mail('dee', 70, LATE);
      await term.grade({ ...MAIL, ...STUB });
      const scenario = `${term.top}/tests/scenarios/large.ts`;
      fs.appendFileSync(scenario, "export { readFileSync } from 'node:fs';");
      return term.grade(STUB);
    },
    message: /()Correct the suite, then regrade every download/,
    async follow(term) {
      writeFiles(term.top, stubSuite('tests', 'lab1', 1));
      await term.grade(STUB);
      return term.grade({ ...MAIL, ...STUB });
    },
    grades: '0,50,136,136',
  },
  'regrade the other downloads for their reports': {
    async provoke(term) {
      writeFiles(term.top, stubSuite('tests', 'lab1', 1));
      await term.grade({ suites: `${term.top}/tests`, reports: `${term.top}/reports` });
      term.mail('dee', 70, LATE);
      await term.grade(MAIL);
      const manifest = read(term, 'tests/lab.ts').replace('parts:', "shows: 'everything', parts:");
      writeFiles(term.top, { 'tests/lab.ts': manifest });
      return term.grade();
    },
    message: /()Until you regrade the other downloads, their reports show/,
    follow: (term) => term.grade(MAIL),
    grades: '0,50,56,56',
  },
  'rerun for another section': {
    provoke: gradeOtherSection,
    message: /()If it's another section, rerun the command/,
    async follow(term) {
      expect((await gradeOtherSection(term)).code).toBe(0);
      expect(read(term, 'grades.csv')).toContain('eve,DS 2,40');
      return term.grade();
    },
  },
  'undo the run for a new class, and start a new table': {
    provoke: gradeOtherSection,
    message: /()new class: .* undo this run, and pass a new file to --out/,
    async follow(term) {
      await restore(term);
      expect((await gradeOtherSection(term, { out: `${term.top}/new.csv` })).code).toBe(0);
      expect(read(term, 'new.csv')).toContain('eve,DS 2,40');
      return term.grade();
    },
  },
  'grade the download of an ungraded attempt': {
    async provoke(term) {
      term.mail('dee', 70, LATE);
      const runTasks = async (tasks, onEnd) => onEnd(tasks[0], new Error('The grader crashed.'));
      await term.grade({ ...MAIL, runTasks });
      return term.grade();
    },
    message: /(dee.zip)\S* counts but hasn't been graded. Grade a download that still contains it/,
    follow: (term) => term.grade(MAIL),
    grades: '0,50,56,56',
  },
  'grade parts with different penalties separately': {
    async provoke(term) {
      await addParts(term, '50%');
      return gradeParts(term, 'lab1a', 'lab1b');
    },
    message: /()different deadlines or penalties. Grade each part in a separate run/,
    follow: (term) => gradeEachPart(term, '56.00', '35.00'),
  },
  'grade parts separately, if only one has an extension': {
    async provoke(term) {
      await addParts(term, '20%');
      term.decide(',dee,ill,lab1a,2026-10-04,,');
      return gradeParts(term, 'lab1a', 'lab1b');
    },
    message: /()applies to only one of these parts. Grade each part in a separate run/,
    follow: (term) => gradeEachPart(term, '70.00', '56.00'),
  },
  'save the decisions as a workbook': {
    async provoke(term) {
      term.mail('dee', 70, LATE);
      await term.grade(MAIL);
      const reformatted = read(term, 'grades.decisions.csv').replace(LATE, '10/3/26 10:00');
      writeFiles(term.top, { 'grades.decisions.csv': reformatted });
      return term.grade(MAIL);
    },
    message: /()save the file as xlsx and pass it to --decisions/,
    async follow(term) {
      const time = { value: 46_298 + 10 / 24, format: 'm/d/yy h:mm' }; // The same as `LATE`.
      const rows = [HEADER.split(','), ['', 'dee', 'by mail', 'lab1', '', '', time]];
      writeFiles(term.top, { 'decisions.xlsx': zip(writeWorkbookFiles([{ rows }])) });
      return term.grade({ ...MAIL, decisions: `${term.top}/decisions.xlsx` });
    },
    grades: '0,50,56,56',
  },
  'undo a first run by deleting its files': {
    provoke(term) {
      const flags = { ...POLICY, out: `${term.top}/new.csv`, overwrite: true, student: 'bert' };
      return term.grade(flags, { imports: false });
    },
    message: /()To undo this run, delete new.csv and new.jsonl/,
    follow(term) {
      remove(term, 'new.csv');
      remove(term, 'new.jsonl');
      writeFiles(term.top, { 'new.decisions.csv': `${HEADER}\n,ada,copied,lab1,,to 0,\n` });
      return gradeTwice(term, { ...POLICY, out: `${term.top}/new.csv` });
    },
  },
  'replace the seeds from before 1.5.0': {
    provoke(term) {
      forgetField(term, 'assignments');
      return term.grade(BY_SALT);
    },
    message: /()seeds from before version 1.5.0, .* regrade it with a new --salt/,
    follow: (term) => term.grade({ ...BY_SALT, salt: NEW_SALT }),
  },
  "pass a salt that the table doesn't record": {
    provoke(term) {
      forgetField(term, 'assignments');
      forgetField(term, 'flags');
      const journal = read(term, 'grades.jsonl').replaceAll(',"isSalted":true', '');
      writeFiles(term.top, { 'grades.jsonl': journal });
      return term.grade(BY_SALT, { imports: false });
    },
    message: /()doesn't record a salt. If its grades used one, pass it with --salt/,
    follow: (term) => gradeTwice(term, { ...BY_SALT, salt: openOwnSalt() }),
  },
  'restore a different backup': {
    async provoke(term) {
      await term.grade({ late: '50%' }, { imports: false });
      await term.grade({ late: '10%' }, { exports: false, imports: false });
      writeFiles(term.top, { 'grades.before.ledger.json': '{' });
      return restore(term).catch((error) => ({ said: error.message }));
    },
    message: /()before.ledger.json is damaged. Restore a different backup/,
    async follow(term) {
      await restore(term, 'before-2');
      return term.grade();
    },
  },
  'rerun after losing the lock': {
    provoke(term) {
      const runTasks = (tasks, onEnd) => {
        fs.rmSync(`${term.top}/grades.lock`, { recursive: true });
        return readScores(tasks, onEnd);
      };
      return term.grade({ salt: NEW_SALT, runTasks });
    },
    message: /()lost its lock .* Rerun the command; saved grades are kept/,
    follow: (term) => term.grade({ salt: NEW_SALT }),
  },
  'wait for another run': {
    async provoke(term) {
      const lock = await lockTable(nameClassFiles(`${term.top}/grades.csv`));
      return term.grade().finally(() => lock.release());
    },
    message: /()Wait for it to finish, then rerun the command/,
    follow: (term) => term.grade(),
  },
};

test.each(Object.keys(ADVICE))('the advice to %s', async (name) => {
  const { changed, expected } = await followAdvice(ADVICE[name]);
  expect(changed).toEqual(expected);
});

test('the advice to start a new table for a different worksheet', async () => {
  const top = makeFolder({
    'roster.csv': ROSTERS.worksheet(),
    'next.csv': ROSTERS.worksheet().replaceAll('Participant 5', 'Participant 6'),
    'in/Ilka Brandvold_5201_assignsubmission_file/a.zip': work(7),
    'in/Tova Marsk_5203_assignsubmission_file/a.zip': work(5),
    'next/Ilka Brandvold_6201_assignsubmission_file/a.zip': work(3),
  });
  async function run(flags = {}, table = 'grades.csv') {
    const result = await runClass(top, { column: 'Grade', out: `${top}/${table}`, ...flags });
    const [, ...rows] = result.read(table);
    return { ...result, grades: rows.map((row) => row[4]).join() };
  }
  const next = { download: 'next', roster: `${top}/next.csv` };
  await run();
  expect((await run(next)).said).toMatch(/a different worksheet, .* undo this run, and pass/s);
  await restore({ top });
  const table = read({ top }, 'grades.csv');
  expect(await run(next, 'new.csv')).toMatchObject({ code: 0, grades: '3,,' });
  expect(read({ top }, 'grades.csv')).toBe(table);
  expect(await run()).toMatchObject({ code: 0, grades: '7,,5' });
});

test("the advice to rename a column that has the same header as the table's", async () => {
  const { top, book, lab, run, importTable } = await startTerm('Moodle');
  importTable();
  lab.cells.cy = '3';
  const twin = book.add('Lab 1');
  twin.cells.ada = '1';
  await expect(run()).rejects.toThrow('Rename the others, and export the gradebook again');
  twin.title = 'Journal';
  const { code, cells } = await run();
  expect([code, cells[0]]).toEqual([0, '7,,3']);
  // An import can't change a column that the table leaves out.
  expect(read({ top }, 'grades.csv')).not.toContain('Journal');
});

test.each([
  ['--suites', (top) => ({ suites: `${top}/tests` }), '107'],
  ['--no-suites', () => ({ 'no-suites': true }), '7'],
])('the advice to pass %s, after a run dropped a suite', async (_, chooseTests, score) => {
  const top = makeFolder({
    'roster.csv': 'Login\nada\nbo\n',
    'in/ada.zip': work(7),
    ...stubSuite('tests', 'lab1', 1),
  });
  await runClass(top, STUB);
  await runClass(top, { ...STUB, suites: `${top}/tests` });
  // The gradebook takes over the column that the table added for the suite.
  writeFiles(top, { 'roster.csv': 'Login,tests,Quiz\nada,,9\nbo,50,EX\n' });
  const flags = { ...STUB, column: 'tests' };
  expect((await runClass(top, flags)).said).toMatch(
    /Rerun the command with --suites or\s+--no-suites/,
  );
  const { code, rows, said } = await runClass(top, { ...flags, ...chooseTests(top) });
  expect([code, ...rows], said).toEqual([0, ['ada', score, '9'], ['bo', '50', 'EX']]);
});

test('the advice to pass a class list that has moved', async () => {
  const top = makeFolder({
    'roster.csv': 'Login\nada\nbo\ncy\n',
    'in/ada.zip': work(7),
    'late/bo.zip': work(5),
  });
  await runClass(top);
  await runClass(top, { download: 'late' });
  writeFiles(top, { 'grades.csv': read({ top }, 'grades.csv').replace('ada,7', 'ada,6') });
  fs.renameSync(`${top}/roster.csv`, `${top}/moved.csv`);
  await expect(runClass(top)).rejects.toThrow('the roster of the previous run. Pass --roster.');
  const result = await runClass(top, { roster: `${top}/moved.csv` });
  expect(result).toMatchObject({ code: 0, scores: ['6', '5', ''] });
});

test('the advice to complete a command comes before anything is written', async () => {
  const term = await startWithManualGrades();
  const newColumn = { labs: ['lab1a'], column: undefined };
  const backups = ['before', 'before-2'].map((name) => `${term.top}/grades.${name}.csv`);
  const ledger = read(term, 'grades.ledger.json');
  const flags = { out: `${term.top}/grades.csv` };
  await expect(gradeSubmissions([], flags, readScores)).rejects.toThrow('Specify the submissions');
  await expect(restoreCommand([])).rejects.toThrow('Specify one backup');
  await expect(restoreCommand(backups)).rejects.toThrow('Specify one backup');
  expect(read(term, 'grades.ledger.json')).toBe(ledger);

  await expectUsageErrors(term, [
    [{ ...newColumn, late: POLICY.late }, '--late needs a deadline. Add --due'],
    [{ ...newColumn, due: POLICY.due }, '--due requires --reports'],
    [{ labs: ['lab1a', 'lab1b'], column: undefined, only: '1a-herd' }, 'at most one lab or part'],
    // A stub would skip this check, which stops the run before any grader starts.
    [{ ...newColumn, maximum: 100, runTasks: 'really' }, '--maximum needs a --column'],
  ]);
  expect([(await term.grade()).code, term.grades]).toEqual([0, '0,50,56,']);
});
