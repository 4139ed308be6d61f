/** Following a message's advice changes the grades that the message named, and no others. */
import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { formatCsv, parseCsv } from '../../../class/tables/csv.ts';
import { openOwnSalt } from '../../../course/own-salt.ts';
import { LATE, MAIL, POLICY, startCanvasTerm } from '../../support/class/canvas-term.ts';
import {
  expectUsageErrors,
  followAdvice,
  gradeTwice,
  remove,
  restore,
  startWithManualGrades,
  STUB,
  useSuite,
  withSuite,
} from '../../support/class/follow-advice.ts';
import { HEADER, LAB2, startTerm } from '../../support/class/start-term.ts';
import { stubSuite } from '../../support/class/stub-suites.ts';
import { NEW_SALT, readScores, writeFiles, zip } from '../../support/class/try-class.ts';

const OVERWRITE = { overwrite: true };

/** Dee gets an automatic zero, and then submits late work that is worth 56. */
function submitOverZero(term, flags) {
  term.cells.dee = '0';
  term.submit('dee', 70, 'LATE_');
  return term.grade(flags);
}

/** Saves Ada's Lab 2, and returns the flags that grade it. */
function addSecondLab(term) {
  writeFiles(term.top, { 'two/ada.zip': zip({ 'labs/lab2-mapreduce/worker.ts': '9' }) });
  return LAB2;
}

/** Grades the lab with a suite too, in the column "Extra". */
async function addSuiteColumn(term) {
  term.book.add('Extra');
  writeFiles(term.top, stubSuite('tests', 'lab1', 1));
  expect((await term.grade({ ...withSuite(term), column: 'Extra' })).code).toBe(0);
}

async function moveSuite(term) {
  await useSuite(term);
  fs.renameSync(`${term.top}/tests`, `${term.top}/moved`);
  return term.grade(STUB);
}

/** Gives the table a salt such as earlier releases accepted. */
function shortenSalt(term) {
  const ledger = fs.readFileSync(`${term.top}/grades.ledger.json`, 'utf8');
  writeFiles(term.top, { 'grades.ledger.json': ledger.replaceAll(openOwnSalt(), 'short') });
}

/** A corrected test, which gives everyone ten more points. */
const CORRECTED = {
  salt: NEW_SALT,
  runTasks: (tasks, onEnd) =>
    readScores(tasks, (task, result) => onEnd(task, { ...result, score: result.score + 10 })),
};

const ABOUT_SCORES = {
  'replace all blocking numbers': {
    provoke: submitOverZero,
    message:
      /block 1 score:(.*)To replace all of these numbers, rerun the command with --overwrite/,
    follow: (term) => term.grade(OVERWRITE),
    grades: '0,50,56,56',
  },
  'replace them, in a run for a different download': {
    async provoke(term) {
      await submitOverZero(term);
      term.mail('ada', 10, LATE);
      return term.grade(MAIL);
    },
    message: /block 1 score:(.*)To replace all of these numbers/,
    follow: (term) => term.grade({ ...MAIL, ...OVERWRITE }),
    grades: '0,50,56,56',
  },
  'replace one of two blocking values': {
    provoke(term) {
      term.submit('bert', 90, 'LATE_');
      return submitOverZero(term);
    },
    message: /block 2 scores: .*(Dee).*download with --overwrite --student LOGIN/,
    follow: (term) => term.grade({ ...OVERWRITE, student: 'dee' }),
    grades: '0,50,56,56',
  },
  'keep the other values, and then replace the zeros': {
    async provoke(term) {
      term.submit('bert', 90, 'LATE_');
      expect((await submitOverZero(term)).said).toContain('To keep the other values, rerun');
      return term.grade();
    },
    message: /block 1 score:(.*)To replace all of these numbers/,
    follow: (term) => term.grade(OVERWRITE),
    grades: '0,50,56,56',
  },
  'keep a zero': {
    provoke: submitOverZero,
    message: /()add a row with "to 0" under "points" to grades.decisions.csv/,
    follow(term) {
      term.decide(',dee,too late,lab1,,to 0,');
      return term.grade();
    },
    grades: '0,50,56,0',
  },
  'keep a blocking value': {
    provoke(term) {
      term.submit('bert', 90, 'LATE_');
      return term.grade();
    },
    message: /()To keep these values, rerun the command without --overwrite/,
    follow: (term) => term.grade(),
    grades: '0,50,56,',
  },
  'replace a manual grade': {
    provoke: (term) => term.grade(),
    message: /preserved: .*(Bert).*download with --overwrite --student LOGIN/,
    follow: (term) => term.grade({ ...OVERWRITE, student: 'bert' }),
    grades: '0,30,56,',
  },
  'replace a manual grade, whose score is from a different download': {
    async provoke(term) {
      term.mail('bert', 70, LATE);
      await term.grade(MAIL);
      return term.grade();
    },
    message: /preserved: .*(Bert).*download with --overwrite --student LOGIN/,
    follow: (term) => term.grade({ ...OVERWRITE, student: 'bert' }),
    grades: '0,56,56,',
  },
  'omit --overwrite': {
    provoke: (term) => term.grade(OVERWRITE),
    message: /()and there are none. Rerun the command without it/,
    follow: (term) => term.grade(),
    grades: '0,50,56,',
  },
  'set --late for a new submitter': {
    async provoke(term) {
      await term.grade({ student: 'cy', late: '0' });
      term.submit('dee', 70, 'LATE_');
      return term.grade();
    },
    message: /(.*) has no --late yet.*pass --late with --student/,
    follow: (term) => term.grade({ late: '20%', student: 'dee' }),
    grades: '0,50,70,56',
  },
  'apply a new penalty to a different download': {
    async provoke(term) {
      term.mail('dee', 70, LATE);
      await term.grade(MAIL);
      return term.grade({ late: '10%' });
    },
    message: /pass them for these downloads too: ! \S*mail: (.*?) grades\./,
    follow: (term) => term.grade({ ...MAIL, late: '10%' }),
    grades: '0,50,63,63',
  },
  'regrade a download after correcting a test': {
    async provoke(term) {
      term.mail('dee', 70, LATE);
      await term.grade(MAIL);
      return term.grade(CORRECTED);
    },
    message: /(changed for.*?)Changed:.*Regrade these downloads: \? \S*mail: (.*?) To accept/,
    follow: (term) => term.grade({ ...MAIL, ...CORRECTED }),
    grades: '0,50,64,64',
  },
  'undo a run': {
    provoke: (term) => term.grade({ late: '50%' }),
    message:
      /changed for 1 student:(.*?)Changed:.*To undo this run: .*restore \S*grades.before.csv/,
    async follow(term) {
      await restore(term);
      return term.grade();
    },
    grades: '0,50,56,',
  },
  'reverse a restore': {
    async provoke(term) {
      await term.grade({ late: '50%' }, { imports: false });
      return restore(term);
    },
    message: /The restore changed(.*)To reverse the restore: .*restore \S*grades.undone.csv/,
    async follow(term) {
      await restore(term, 'undone');
      return term.grade({}, { exports: false });
    },
    grades: '0,50,35,',
  },
  'restore a backup that was copied': {
    async provoke(term) {
      await term.grade({ late: '50%' });
      fs.copyFileSync(`${term.top}/grades.before.csv`, `${term.top}/grades.csv`);
      return term.grade();
    },
    message: /(Importing will replace.*?)\? .*don't import the table, and run: .*before-2.csv/,
    async follow(term) {
      await restore(term, 'before-2');
      return term.grade();
    },
    grades: '0,50,56,',
  },
};

const ABOUT_LATE_WORK = {
  'enter the time of an attempt': {
    provoke(term) {
      term.mail('cy', 30);
      return term.grade(MAIL);
    },
    message: /Needs review:(.*)To resolve these, edit grades.decisions.csv and rerun/,
    follow(term) {
      term.decide(`cy.zip,cy,by mail,lab1,,,${LATE}`);
      return term.grade(MAIL);
    },
    grades: '0,50,24,',
  },
  'enter the time of an only attempt': {
    provoke(term) {
      term.mail('dee', 70);
      return term.grade(MAIL);
    },
    message: /they count as on time:(.*)enter its time under "handed in"/,
    follow(term) {
      term.decide(`dee.zip,dee,by mail,lab1,,,${LATE}`);
      return gradeTwice(term, MAIL);
    },
    grades: '0,50,56,56',
  },
  'grade the download that a row is for': {
    async provoke(term) {
      term.mail('dee', 50, LATE);
      await term.grade(MAIL);
      term.decide(',dee,again,lab1,,,2026-10-04 10:00');
      return term.grade();
    },
    message: /each attempt by(.*)If the row is for new code, grade its download/,
    follow(term) {
      term.mail('dee', 70);
      return term.grade(MAIL);
    },
    grades: '0,50,56,56',
  },
  'undo a run in which a row made on-time work late': {
    async provoke(term) {
      term.mail('dee', 50);
      await gradeTwice(term, MAIL);
      term.decide(`,dee,a fix,lab1,,,${LATE}`);
      return term.grade(MAIL);
    },
    message: /makes (.*?) late, .* undo this run, and grade that download first/,
    async follow(term) {
      await restore(term);
      term.mail('dee', 70);
      return term.grade(MAIL);
    },
    grades: '0,50,56,56',
  },
  'grade a new download after moving the deadline': {
    provoke: (term) => term.grade({ due: '2026-10-08T23:59' }),
    message: /these students were late:(.*)Change the deadline in Canvas, and grade a new download/,
    follow(term) {
      term.submit('cy', 70);
      return term.grade();
    },
    grades: '0,50,70,',
  },
  'grade an on-time attempt that the download lacks': {
    async provoke(term) {
      // Dee's on-time work shows that no earlier run came after the deadline.
      term.submit('dee', 70);
      term.submit('cy', 60, 'LATE_');
      const question = await term.grade();
      await term.grade();
      return question;
    },
    message: /which was late, for(.*)and grade that folder/,
    follow(term) {
      term.mail('cy', 65);
      term.decide('cy.zip,cy,the earlier attempt,lab1,,,2026-10-01 20:00');
      return term.grade(MAIL);
    },
    grades: '0,50,65,70',
  },
  'keep an exception': {
    async provoke(term) {
      await term.grade({ student: 'cy', late: '0' });
      return term.grade(POLICY);
    },
    message: /()To keep an exception, add a row .* Then rerun the command/,
    follow(term) {
      term.decide(',cy,waived,lab1,,to 70,');
      return term.grade(POLICY);
    },
    grades: '0,50,70,',
  },
  'accept a distant deadline': {
    provoke(term) {
      term.mail('dee', 70);
      term.decide(`,dee,ill,lab1,2027-10-01,,${LATE}`);
      return term.grade(MAIL);
    },
    message: /deadline for(.*)To accept it, rerun the command/,
    follow: (term) => term.grade(MAIL),
    grades: '0,50,56,70',
  },
};

const ABOUT_COLUMNS = {
  'export a missing column': {
    provoke(term) {
      term.omitted = [term.book.columns[0]];
      return term.grade();
    },
    message: /()Export that column too/,
    follow(term) {
      term.omitted = [];
      return term.grade();
    },
  },
  'pass the title of a replaced column': {
    provoke(term) {
      Object.assign(term.book.columns[0], { id: 9901, title: 'RPC' });
      return term.grade();
    },
    message: /()If it was renamed or replaced, pass its new title with --column\./,
    follow: (term) => term.grade({ column: 'RPC' }),
  },
  'pass the full header, after a different column took the title': {
    provoke(term) {
      term.book.columns[0].title = 'RPC';
      term.book.columns[1].title = 'Lab 1';
      return term.grade();
    },
    message: /()Pass the full header of the column that you mean/,
    follow: (term) => term.grade({ column: 'RPC (8801)' }),
  },
  'pass more of a name': {
    provoke(term) {
      term.book.add('Lab 2');
      term.book.add('Lab 3');
      return term.grade({ ...addSecondLab(term), column: 'Lab' });
    },
    message: /()Pass more of the name to --column/,
    follow: (term) => term.grade({ ...LAB2, column: 'Lab 2' }),
  },
  'pass the full header, after a name selected a different column': {
    async provoke(term) {
      const [own, spare] = [term.book.columns[0], term.book.add('Spare')];
      await term.grade();
      own.title = 'RPC';
      spare.title = 'Lab 1';
      term.omitted = [own];
      return term.grade();
    },
    message: /()used to select .* If that's a mistake, pass the full header/,
    async follow(term) {
      term.omitted = [];
      const result = await gradeTwice(term, { column: 'RPC (8801)' });
      expect(term.book.columns[2].cells).toEqual({});
      return result;
    },
  },
  "pass the title of the column that has the table's scores": {
    async provoke(term) {
      await term.grade({ ...OVERWRITE, student: 'bert' });
      Object.assign(term.book.columns[0], { id: 9901, title: 'RPC' });
      Object.assign(term.book.add('Lab 1'), { id: 8801 });
      return term.grade();
    },
    message: /()Grade the assignment again, with its new title in --column/,
    follow(term) {
      term.decide(',ada,copied,lab1,,to 0,'); // In a new column, her zero could be automatic.
      return gradeTwice(term, { column: 'RPC' });
    },
    grades: '0,30,56,',
  },
  'grade a lab again after another took its column': {
    provoke: (term) => term.grade(addSecondLab(term)),
    message: /()don't import the table\. Grade lab1 again/,
    follow: (term) => gradeTwice(term),
  },
  'grade a lab by itself': {
    provoke(term) {
      term.submit('dee', 70, 'LATE_');
      return term.grade({ labs: ['lab1', 'lab2'], column: undefined });
    },
    message: /leaves (".*?") unchanged. To update that column, grade lab1 by itself/,
    follow: (term) => term.grade({ column: undefined }),
    grades: '0,50,56,56',
  },
  'pass a single lab': {
    provoke: (term) => term.grade({ labs: ['lab1', 'lab2'] }),
    message: /()Grade lab1 and lab2 separately/,
    follow: (term) => term.grade(),
  },
  'grade a lab whose decisions have changed': {
    provoke(term) {
      term.book.add('Lab 2');
      term.decide(',cy,our mistake,lab1,,+4,');
      return term.grade({ ...addSecondLab(term), column: 'Lab 2' });
    },
    message: /The decisions for (lab1) have changed. To apply them, grade lab1 again/,
    follow: (term) => term.grade(),
    grades: '0,50,60,',
  },
  'use --column while the export lacks a student': {
    provoke(term) {
      term.omitted = ['cy'];
      return term.grade({ ...addSecondLab(term), column: undefined });
    },
    message: /()Export every student, or grade one lab with --column/,
    follow: (term) => term.grade(),
  },
  'export every column': {
    provoke(term) {
      term.omitted = [term.book.columns[0]];
      return term.grade({ ...addSecondLab(term), column: undefined });
    },
    message: /()Export every column/,
    follow(term) {
      term.omitted = [];
      return term.grade({ ...LAB2, column: undefined });
    },
  },
};

const ABOUT_SUITES = {
  'pass the folder of a suite that has moved': {
    provoke: moveSuite,
    message: /()no longer there. Pass the suite's folder with --suites/,
    follow: (term) => term.grade(withSuite(term, 'moved')),
    grades: '0,50,136,',
  },
  'switch to the built-in tests': {
    provoke: moveSuite,
    message: /(".*") was graded with .* switch to the built-in tests with --no-suites/,
    follow: (term) => gradeTwice(term, { 'no-suites': true }),
  },
  "pass the title of a suite's replaced column": {
    async provoke(term) {
      await useSuite(term);
      Object.assign(term.book.columns[0], { id: 9901, title: 'RPC' });
      return term.grade(STUB);
    },
    message: /()pass its new title with --column, along with --suites/,
    follow: (term) => term.grade({ ...withSuite(term), column: 'RPC' }),
    grades: '0,50,136,',
  },
  'pass the suite for a new column': {
    async provoke(term) {
      await useSuite(term);
      Object.assign(term.book.columns[0], { id: 9901, title: 'RPC' });
      return term.grade({ ...STUB, column: 'RPC' });
    },
    message: /()This column is new, .* Pass the suite's folder with --suites/,
    follow: (term) => term.grade({ ...withSuite(term), column: 'RPC' }),
    grades: '0,50,136,',
  },
  'pass the suite of a table that has lost its ledger': {
    async provoke(term) {
      await addSuiteColumn(term);
      remove(term, 'grades.ledger.json');
      return term.grade({ ...STUB, column: 'Extra' });
    },
    message: /()last graded with a suite. Pass the suite's folder with --suites/,
    follow: (term) =>
      gradeTwice(term, { ...withSuite(term), column: 'Extra', salt: openOwnSalt() }),
  },
  'grade a lab with its own suite separately': {
    async provoke(term) {
      await useSuite(term);
      return term.grade({ ...STUB, labs: ['lab1', 'lab2'], column: undefined });
    },
    message: /()lab1 has its own suite, so grade it separately/,
    follow: (term) => term.grade({ ...STUB, column: undefined }),
    grades: '0,50,136,',
  },
  "choose one of a lab's columns": {
    async provoke(term) {
      await useSuite(term);
      term.book.add('Extra');
      writeFiles(term.top, stubSuite('extra', 'lab1', 2, 'other'));
      await term.grade({ ...withSuite(term, 'extra'), column: 'Extra' });
      return term.grade({ ...STUB, column: undefined });
    },
    message: /()several columns for lab1: .* Choose one with --column/,
    follow: (term) => term.grade(STUB),
    grades: '0,50,136,',
  },
  "choose one of a lab's suites": {
    async provoke(term) {
      const added = { ...addSecondLab(term), column: undefined };
      writeFiles(term.top, { ...stubSuite('a', 'lab2', 1), ...stubSuite('b', 'lab2', 2, 'other') });
      for (const folder of ['a', 'b']) await term.grade({ ...added, ...withSuite(term, folder) });
      return term.grade({ ...added, ...STUB });
    },
    message: /()several suites for lab2: .* Choose one with --suites/,
    follow: (term) => term.grade({ ...LAB2, column: undefined, ...withSuite(term, 'a') }),
  },
  'replace a suite with one that resembles it': {
    async provoke(term) {
      await addSuiteColumn(term);
      writeFiles(term.top, stubSuite('new/tests', 'lab1', 2));
      return term.grade({ ...withSuite(term, 'new/tests'), column: undefined });
    },
    message:
      /resembles that of "Extra"().* delete the new column, and rerun with --suites \S*tests/,
    async follow(term) {
      fs.cpSync(`${term.top}/new/tests`, `${term.top}/tests`, { recursive: true });
      const table = parseCsv(fs.readFileSync(`${term.top}/grades.csv`, 'utf8'));
      writeFiles(term.top, { 'grades.csv': formatCsv(table.map((row) => row.toSpliced(-2, 1))) });
      const result = await term.grade({ ...withSuite(term), column: undefined });
      expect(term.book.columns[2].cells).toEqual({ ada: '270.00', bert: '230.00', cy: '270.00' });
      return result;
    },
  },
  'grade columns with different salts separately': {
    async provoke(term) {
      term.book.add('Lab 2');
      await term.grade({ ...addSecondLab(term), column: 'Lab 2', salt: NEW_SALT });
      return term.grade({ labs: ['lab1', 'lab2'], column: undefined });
    },
    message: /()differ in --salt. Grade each in a separate run/,
    follow: (term) => term.grade({ column: undefined }),
  },
  'grade columns with different reports separately': {
    async provoke(term) {
      term.book.add('Lab 2');
      await term.grade({ reports: `${term.top}/one` });
      await term.grade({ ...addSecondLab(term), column: 'Lab 2', reports: `${term.top}/other` });
      return term.grade({ labs: ['lab1', 'lab2'], column: undefined });
    },
    message: /()different --reports. Grade each in a separate run/,
    follow: (term) => term.grade({ column: undefined }),
  },
  'grade a new column apart from one with a short salt': {
    provoke(term) {
      shortenSalt(term);
      return term.grade({ labs: ['lab1', 'lab2'], column: undefined });
    },
    message: /()must not get. Grade each in a separate run/,
    follow: (term) => term.grade({ column: undefined }),
  },
  'replace a short salt': {
    provoke(term) {
      shortenSalt(term);
      return term.grade();
    },
    message: /()regrade every download with a new --salt/,
    follow: (term) => term.grade({ salt: NEW_SALT }),
  },
  'repeat a flag that a run omitted': {
    async provoke(term) {
      await term.grade({ seeds: 2 });
      return term.grade({ runTasks: CORRECTED.runTasks, salt: NEW_SALT });
    },
    message: /()omitted --seeds 2, .* correct the command and rerun it/,
    follow: (term) => gradeTwice(term, { seeds: 2, salt: NEW_SALT }),
  },
};

const ABOUT_FILES = {
  'pass a new export': {
    provoke: (term) => term.grade({ roster: undefined, column: undefined }),
    message: /()Export it again, and pass the file with --roster/,
    follow: (term) => term.grade({ column: undefined }),
  },
  'replace an old export': {
    provoke(term) {
      term.cells.dee = '40';
      term.wait(3);
      return term.grade({}, { exports: false });
    },
    message: /()Export it again, and rerun the command/,
    follow: (term) => term.grade(),
    grades: '0,50,56,40',
  },
  'rerun if the last table was never imported': {
    async provoke(term) {
      await term.grade({ late: '50%' }, { imports: false });
      return term.grade();
    },
    message: /previous table had for(.*?)If you haven't imported that table, rerun the command/,
    follow: (term) => term.grade(),
    grades: '0,50,35,',
  },
  'repeat the runs that a restore has undone': {
    async provoke(term) {
      term.mail('dee', 70, LATE);
      await term.grade(MAIL, { imports: false });
      return restore(term);
    },
    message: /Repeat each run that was right: \S*mail, graded for lab1:(.*?)To reverse/,
    follow: (term) => term.grade(MAIL),
    grades: '0,50,56,56',
  },
  'repeat the run of a withdrawn score': {
    async provoke(term) {
      term.mail('dee', 70, LATE);
      await term.grade(MAIL);
      await restore(term);
      return term.grade();
    },
    message: /()If a score is from an undone run that was right, repeat that run/,
    follow: (term) => term.grade(MAIL),
    grades: '0,50,56,56',
  },
  'correct the reports after a restore': {
    async provoke(term) {
      await term.grade({ late: '50%', reports: `${term.top}/reports` });
      return restore(term);
    },
    message: /The restore changed(.*)grade again with --reports/,
    follow: (term) => term.grade({ reports: `${term.top}/reports` }),
  },
  'rerun once a file can be written': {
    provoke(term) {
      fs.mkdirSync(`${term.top}/grades.ledger.json.next/in-the-way`, { recursive: true });
      return term.grade();
    },
    message: /()cannot be written: .* Rerun the command once that's fixed/,
    follow(term) {
      fs.rmSync(`${term.top}/grades.ledger.json.next`, { recursive: true });
      return term.grade();
    },
  },
  'pass a new folder to --reports': {
    provoke: (term) => term.grade({ reports: `${term.top}/in` }),
    message: /()Pass a new folder to --reports/,
    follow: (term) => term.grade({ reports: `${term.top}/reports` }),
  },
  'delete the ledger of a backup that is gone': {
    async provoke(term) {
      await term.grade({ late: '50%' });
      remove(term, 'grades.before.csv');
      term.edit('cy', '40');
      return term.grade();
    },
    message: /()The backup grades.before.csv is gone.*Otherwise, delete \S*before.ledger.json/s,
    follow(term) {
      remove(term, 'grades.before.ledger.json');
      term.edit('cy', '35');
      return term.grade();
    },
    grades: '0,50,35,',
  },
  'move a damaged ledger, and then pass every flag': {
    provoke(term) {
      writeFiles(term.top, { 'grades.ledger.json': '{' });
      return term.grade();
    },
    message: /()is damaged. Move it elsewhere and rerun the command/,
    async follow(term) {
      remove(term, 'grades.ledger.json');
      expect((await term.grade()).said).toContain('pass every flag again, including --salt');
      return gradeTwice(term, { ...POLICY, salt: openOwnSalt() });
    },
  },
  'move a damaged ledger, and rerun a command that has only --salt': {
    provoke(term) {
      writeFiles(term.top, { 'grades.ledger.json': '{' });
      return term.grade({ salt: openOwnSalt() });
    },
    message: /()is damaged. Move it elsewhere and rerun the command/,
    follow(term) {
      remove(term, 'grades.ledger.json');
      return gradeTwice(term, { salt: openOwnSalt() });
    },
  },
  'regrade a renamed column that has no ledger': {
    provoke(term) {
      remove(term, 'grades.ledger.json');
      Object.assign(term.book.columns[0], { id: 9901, title: 'RPC' });
      return term.grade({ ...POLICY, column: 'RPC', salt: openOwnSalt() });
    },
    message: /()If the assignment was renamed, regrade every download/,
    follow: (term) => term.grade({ column: 'RPC' }),
  },
  'move a table that identifies no students': {
    provoke(term) {
      writeFiles(term.top, { 'grades.csv': 'Who,What\n' });
      return term.grade();
    },
    message: /()move the table elsewhere to regenerate it/,
    follow(term) {
      remove(term, 'grades.csv');
      return term.grade();
    },
  },
  'start a new table beside one that has lost its journal': {
    provoke(term) {
      remove(term, 'grades.jsonl');
      return term.grade();
    },
    message: /()Pass a different file to --out/,
    follow(term) {
      // A new table can't tell Ada's zero from an automatic one, so it asks until a row keeps it.
      writeFiles(term.top, { 'new.decisions.csv': `${HEADER}\n,ada,copied,lab1,,to 0,\n` });
      return gradeTwice(term, { out: `${term.top}/new.csv` });
    },
  },
  'pass the location of the decisions': {
    async provoke(term) {
      term.decide(',cy,our mistake,lab1,,+4,');
      await term.grade();
      fs.renameSync(`${term.top}/grades.decisions.csv`, `${term.top}/moved.csv`);
      return term.grade();
    },
    message: /()Pass the file's location with --decisions/,
    follow: (term) => term.grade({ decisions: `${term.top}/moved.csv` }),
    grades: '0,50,60,',
  },
  'ignore a row of the decisions': {
    provoke(term) {
      term.decide(',bert,our mistake,lab1,,+4,');
      return term.grade();
    },
    message: /()To ignore the row, rerun the command/,
    follow: (term) => term.grade(),
  },
  'ignore a column of the decisions': {
    provoke(term) {
      writeFiles(term.top, { 'grades.decisions.csv': 'submission,students,note,pts\n,cy,ok,4\n' });
      return term.grade();
    },
    message: /()rerun the command to ignore the column/,
    follow: (term) => term.grade(),
  },
  'add --same-class': {
    provoke(term) {
      remove(term, fs.globSync('in/liada_*', { cwd: term.top })[0]);
      term.omitted = ['ada', 'dee'];
      term.export();
      fs.appendFileSync(`${term.top}/roster.csv`, '"Wu, Eve",5000,eve,DS 2,,\n');
      return term.grade({}, { exports: false });
    },
    message: /()If it is the same class, add --same-class/,
    follow: (term) => term.grade({ 'same-class': true }, { exports: false }),
  },
  'export again, if an earlier score has replaced an edit': {
    async provoke(term) {
      term.edit('cy', '60');
      await term.grade();
      await term.grade();
      term.cells.cy = '56';
      const question = await term.grade();
      term.cells.cy = '60';
      return question;
    },
    message: /()If this export is old, export again and rerun before you import/,
    follow: (term) => term.grade(),
    grades: '0,50,60,',
  },
  'regenerate a table with a garbled row': {
    provoke(term) {
      const table = fs.readFileSync(`${term.top}/grades.csv`, 'utf8');
      writeFiles(term.top, { 'grades.csv': table.replace('Cy",4103,cy', 'C?",4E3,c?') });
      return term.grade();
    },
    message: /()move the table elsewhere to regenerate it without your latest edits/,
    follow(term) {
      remove(term, 'grades.csv');
      return term.grade();
    },
  },
};

const ADVICE = {
  ...ABOUT_SCORES,
  ...ABOUT_LATE_WORK,
  ...ABOUT_COLUMNS,
  ...ABOUT_SUITES,
  ...ABOUT_FILES,
};

test.each(Object.keys(ADVICE))('the advice to %s', async (name) => {
  const { changed, expected } = await followAdvice(ADVICE[name]);
  expect(changed).toEqual(expected);
});

test('the advice to correct a flag comes before anything is written', async () => {
  const term = await startWithManualGrades();
  const at = (name) => `${term.top}/${name}`;
  writeFiles(term.top, { 'other.files.csv': 'mine' });
  await expectUsageErrors(term, [
    [{ out: at('grades.jsonl') }, '--out must be a table'],
    [{ out: at('grades.xlsx') }, 'Use --out grades.csv'],
    [{ out: at('roster.csv') }, 'are the same file. Pass a different file to --out'],
    [{ out: at('other.csv') }, 'did not write it. Pass a different file to --out'],
    [{ decisions: at('grades.csv') }, '--decisions names an output file'],
    [{ roster: undefined }, /--roster/],
    [{ labs: [] }, '--column requires a single lab'],
    [{ student: 'nobody' }, 'Pass a login or ID to --student'],
    [{ late: 'some' }, '--late needs a penalty such as'],
    [{ due: 'soon' }, '--due needs a time such as'],
    [{ base: 'theirs' }, '--base must be solution or mine'],
  ]);
  expect([(await term.grade()).code, term.grades]).toEqual([0, '0,50,56,']);
});

test('the advice to pass the full header, after columns without IDs swapped titles', async () => {
  const { book, lab, second, run, importTable } = await startTerm('Moodle');
  importTable();
  lab.cells.cy = '3';
  second.cells.bo = '9';
  [lab.title, second.title] = [second.title, lab.title];
  await expect(run()).rejects.toThrow(
    /pass the full header of the right column with --column\.\nCheck --roster and --column/,
  );
  const result = await run({ column: book.format.nameColumn(lab) });
  expect(result).toMatchObject({ code: 0, cells: ['7,,3', ',9,'] });
});

describe('a zero from before the first submission', () => {
  const question = { code: 1, said: expect.stringMatching(/Dee.*may be for missing work/) };

  test('needs review in every run', async () => {
    const term = await startCanvasTerm();
    term.cells.dee = '0';
    expect((await term.grade()).code).toBe(0);
    expect(await submitOverZero(term)).toEqual(question);
    expect(await term.grade(POLICY)).toEqual(question);
    term.mail('bert', 70, LATE);
    expect(await term.grade(MAIL)).toEqual(question);
  });

  test('needs review again if the run that replaced it is undone', async () => {
    const term = await startCanvasTerm();
    await submitOverZero(term);
    await term.grade(OVERWRITE, { imports: false });
    await restore(term);
    expect(await term.grade()).toEqual(question);
  });

  test("isn't replaced by adding --overwrite to a different student's command", async () => {
    const term = await startWithManualGrades();
    await submitOverZero(term);
    const result = await term.grade({ student: 'bert' });
    expect(result).toEqual(question);
    expect(result.said).not.toContain('rerun the command with --overwrite');
  });

  test("is replaced in any lab's run, even after its column was renamed", async () => {
    const { lab, run } = await startTerm('Canvas');
    lab.cells.bo = '0';
    await run({ download: 'late' });
    expect((await run({ ...LAB2, column: 'MapReduce' })).code).toBe(1);
    lab.title = 'RPC';
    expect(await run({ ...LAB2, ...OVERWRITE })).toMatchObject({ code: 0, cells: ['7,5,', '9,,'] });
  });
});

describe('--overwrite', () => {
  test.each([
    ['on the platform', (term) => (term.cells.dee = '40')],
    ['in the table', (term) => term.edit('dee', '40')],
  ])('keeps a grade that was entered %s after the question', async (_, enter) => {
    const term = await startCanvasTerm();
    await submitOverZero(term);
    enter(term);
    expect([(await term.grade(OVERWRITE)).code, term.grades]).toEqual([0, '70,30,56,40']);
  });

  test('keeps a value that only its own run asks about', async () => {
    const term = await startWithManualGrades();
    await submitOverZero(term);
    term.submit('bert', 90, 'LATE_');
    expect((await term.grade(OVERWRITE)).code).toBe(1);
    expect([(await term.grade()).code, term.grades]).toEqual([0, '0,50,56,56']);
  });

  test('can be repeated until the import, and then stops', async () => {
    const term = await startCanvasTerm();
    await submitOverZero(term);
    await term.grade(OVERWRITE, { imports: false });
    expect((await term.grade(OVERWRITE, { exports: false })).code).toBe(0);
    term.cells.dee = '60';
    expect([(await term.grade(OVERWRITE)).code, term.grades]).toEqual([2, '70,30,56,60']);
  });

  test("doesn't answer the question of a restored backup", async () => {
    const term = await startCanvasTerm();
    term.cells.ada = '0';
    await term.grade();
    await submitOverZero(term);
    await restore(term);
    expect([(await term.grade(OVERWRITE)).code, term.grades]).toEqual([2, '0,30,56,0']);
  });
});
