/** Following a message's advice changes the grades that the message named, and no others. */
import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { restoreCommand } from '../../../cli/commands/class/restore.ts';
import { captureOutput } from '../../support/capture-output.ts';
import { LATE, MAIL, POLICY, startCanvasTerm } from '../../support/class/canvas-term.ts';
import { LAB2, startTerm } from '../../support/class/start-term.ts';
import { NEW_SALT, readScores } from '../../support/class/try-class.ts';

const OVERWRITE = { overwrite: true };
const NAMES = ['Ada', 'Bert', 'Cy', 'Dee'];

/** Starts a term in which TAs have given Ada a zero and Bert 50. Neither may change by accident. */
async function startWithManualGrades() {
  const term = await startCanvasTerm();
  Object.assign(term.cells, { ada: '0', bert: '50' });
  const codes = [(await term.grade()).code, (await term.grade()).code];
  expect([codes, term.grades]).toEqual([[1, 0], '0,50,56,']);
  return term;
}

/** Dee gets an automatic zero, and then submits late work that is worth 56. */
function submitOverZero(term, flags) {
  term.cells.dee = '0';
  term.submit('dee', 70, 'LATE_');
  return term.grade(flags);
}

async function restore(term, name = 'before') {
  const { lines } = await captureOutput(() => restoreCommand([`${term.top}/grades.${name}.csv`]));
  return { said: lines.join(' ').replaceAll(/\s+/g, ' ') };
}

/** A corrected test, which gives everyone ten more points. */
const CORRECTED = {
  salt: NEW_SALT,
  runTasks: (tasks, onEnd) =>
    readScores(tasks, (task, result) => onEnd(task, { ...result, score: result.score + 10 })),
};

/**
 * `provoke` returns the output with the `message`, whose group captures the students that it names.
 * After `follow`, the platform has the `grades`.
 */
const ADVICE = {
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

test.each(Object.keys(ADVICE))('the advice to %s', async (name) => {
  const { provoke, message, follow, grades } = ADVICE[name];
  const term = await startWithManualGrades();
  const { said } = await provoke(term);
  expect(said).toMatch(message);
  const named = message.exec(said).slice(1).join();
  const before = term.grades.split(',');

  const result = await follow(term);
  expect([result.code, term.grades], result.said).toEqual([0, grades]);
  const changed = NAMES.filter((_, i) => term.grades.split(',')[i] !== before[i]);
  expect(changed).toEqual(NAMES.filter((student) => named.includes(student)));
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
