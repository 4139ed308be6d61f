/** An import must not undo or clear what was entered on the platform. */
import fs from 'node:fs';
import { describe, expect, test } from 'vitest';
import { restoreCommand } from '../../../cli/commands/class/restore.ts';
import { captureOutput } from '../../support/capture-output.ts';
import {
  CanvasTerm,
  LATE,
  MAIL,
  POLICY,
  startCanvasTerm,
} from '../../support/class/canvas-term.ts';
import { ROSTERS, tryClass, work } from '../../support/class/try-class.ts';

const SAME_EXPORT = { exports: false };
const hoursAgo = (hours) => new Date(Date.now() - hours * 3_600_000);
const readTable = (term) => fs.readFileSync(`${term.top}/grades.csv`, 'utf8');
const undo = (term) => captureOutput(() => restoreCommand([`${term.top}/grades.before.csv`]));

describe("an export's age", () => {
  test.each(['canvas', 'worksheet', 'moodle', 'blackboard', 'brightspace'])(
    'stops even a first run after 12 hours (%s)',
    async (name) => {
      const run = (hours) =>
        tryClass(ROSTERS[name](), { 'ibrand.zip': work(7) }, { exportedAt: hoursAgo(hours) });
      await expect(run(12.5)).rejects.toThrow('was exported over 12 hours ago');
      expect((await run(11.5)).code).toBe(0);
    },
  );

  test("doesn't matter for a class list", async () => {
    const run = { exportedAt: hoursAgo(2400) };
    expect((await tryClass(ROSTERS.plain(), { 'ibrand.zip': work(7) }, run)).code).toBe(0);
  });

  test.each([
    [240, 'over 10 days ago, before the previous run'],
    [3, 'over 3 hours ago, before the previous run'],
  ])('stops a command that is repeated after %i hours, every time', async (hours, age) => {
    const term = await startCanvasTerm();
    await term.grade(); // This export has all the scores, so only its age gives it away.
    term.cells.bert = '50';
    term.decide(',ada,no journal,lab1,,-1,');
    term.wait(hours);
    const ledger = fs.readFileSync(`${term.top}/grades.ledger.json`, 'utf8');
    const stop = { code: 2, said: expect.stringContaining(age) };
    expect(await term.grade(POLICY, SAME_EXPORT)).toEqual(stop);
    expect(await term.grade(POLICY, SAME_EXPORT)).toEqual(stop);
    expect(fs.readFileSync(`${term.top}/grades.ledger.json`, 'utf8')).toBe(ledger);

    expect([(await term.grade(POLICY)).code, term.grades]).toEqual([0, '69,50,56,']);
  });

  test('stops the corrected command after a restore too', async () => {
    const term = await startCanvasTerm();
    await term.grade({ late: '100%' });
    term.cells.bert = '50';
    term.wait(3);
    await undo(term);
    expect((await term.grade({}, SAME_EXPORT)).code).toBe(2);
    expect([(await term.grade()).code, term.grades]).toEqual([0, '70,50,56,']);
  });

  test('may be hours, while a question is being answered', async () => {
    const term = await startCanvasTerm();
    term.mail('bert', 70);
    expect((await term.grade(MAIL)).code).toBe(1);
    term.wait(3);
    term.decide(`,bert,by mail,lab1,,,${LATE}`);
    expect([(await term.grade(MAIL, SAME_EXPORT)).code, term.grades]).toEqual([0, '70,56,56,']);
  });

  test('lets two runs share one export and one import', async () => {
    const term = await startCanvasTerm();
    term.mail('bert', 70, LATE);
    await term.grade(MAIL, { imports: false });
    term.submit('dee', 70, 'LATE_');
    expect([(await term.grade({}, SAME_EXPORT)).code, term.grades]).toEqual([0, '70,56,56,56']);
  });
});

describe("an export that lacks the last table's grades", () => {
  const lacks = (login) => ({
    code: 1,
    said: expect.stringMatching(`the previous table had for [^.,]*,[^.,]*${login}[^.,]*\\.`),
  });

  test('may be a new copy of an old one', async () => {
    const term = await startCanvasTerm();
    term.cells.bert = '50';
    term.exportedAt = new Date();
    expect(await term.grade({}, SAME_EXPORT)).toEqual(lacks('Cy'));
    expect([(await term.grade()).code, term.grades]).toEqual([0, '70,50,56,']);
  });

  test('is accepted by a rerun, if the table was never imported', async () => {
    const term = await startCanvasTerm();
    term.mail('bert', 70, LATE);
    await term.grade(MAIL, { imports: false });
    expect(await term.grade()).toEqual(lacks('Bert'));
    expect([(await term.grade()).code, term.grades]).toEqual([0, '70,56,56,']);
  });

  test.each([
    ['a score', (term) => (term.mail('bert', 70, LATE), term.grade(MAIL))],
    ['an edit', (term) => (term.edit('bert', '60'), term.grade())],
  ])('may show that %s was changed back on the platform', async (_, raiseBert) => {
    const term = await startCanvasTerm();
    expect((await raiseBert(term)).code).toBe(0);
    term.cells.bert = '30';
    expect(await term.grade()).toEqual(lacks('Bert'));
    term.edit('bert', '30');
    // Saving the first run's table over this one would give the same file, so the run asks once.
    const { code, said } = await term.grade();
    expect([code, term.grades]).toEqual([1, '70,30,56,']);
    expect(said).toMatch(/older copy of the table.*Bert \(bert\): (56|60) → 30/);
    expect([(await term.grade()).code, term.grades]).toEqual([0, '70,30,56,']);
  });

  test('may show that an overwritten value was entered again', async () => {
    const term = await startCanvasTerm();
    term.cells.bert = '50';
    expect((await term.grade({ overwrite: true, student: 'bert' })).code).toBe(0);
    term.cells.bert = '50';
    expect(await term.grade()).toEqual(lacks('Bert'));
  });

  test("needs no review for an undone run's scores, even if one was once overwritten", async () => {
    const term = await startCanvasTerm();
    term.cells.dee = '0';
    term.submit('dee', 70, 'LATE_');
    await term.grade();
    await term.grade({ overwrite: true });
    expect([(await term.grade({ late: '100%' })).code, term.grades]).toEqual([0, '70,30,0,0']);
    await undo(term);
    expect([(await term.grade()).code, term.grades]).toEqual([0, '70,30,56,56']);
  });

  test("needs no review for a TA's grade, or for clearing it again", async () => {
    const term = await startCanvasTerm();
    term.cells.bert = '50';
    expect([(await term.grade()).code, term.grades]).toEqual([0, '70,50,56,']);
    delete term.cells.bert;
    expect([(await term.grade()).code, term.grades]).toEqual([0, '70,30,56,']);
  });
});

describe('an empty cell', () => {
  test('clears a grade in the model of Canvas', () => {
    const { book, cells } = new CanvasTerm();
    const table = book.export().trim().split(/\r?\n/);
    cells.dee = '40';
    book.import(table.map((line) => line.replace(/"(\w+),/, '$1').split(',')));
    expect(cells).toEqual({});
  });

  test('never replaces the grade of a student who has no score', async () => {
    const term = await startCanvasTerm();
    term.cells.dee = '40';
    expect([(await term.grade()).code, term.grades]).toEqual([0, '70,30,56,40']);
  });

  test.each([
    ['cleared on the platform', (term) => delete term.cells.dee, '70,30,56,'],
    ['kept by a decision', (term) => term.decide(',dee,agreed,lab1,,to 56,'), '70,30,56,56'],
  ])(
    'never replaces a withdrawn score, which needs review until it is %s',
    async (_, settle, end) => {
      const term = await startCanvasTerm();
      term.submit('dee', 70, 'LATE_');
      await term.grade();
      term.decide(`${fs.globSync('lidee*', { cwd: `${term.top}/in` })[0]},-,not her work`);
      const question = { code: 1, said: expect.stringMatching(/earlier run: [^:]*Dee[^:]*: "56/) };
      expect([await term.grade(), await term.grade()]).toEqual([question, question]);
      expect(readTable(term)).toContain('dee,DS 1,56');
      settle(term);
      expect([(await term.grade()).code, term.grades]).toEqual([0, end]);
    },
  );
});

describe('a table without --column', () => {
  const ADDED = { column: undefined };
  const question = (names) => ({
    code: 1,
    said: expect.stringMatching(`could clear or revert grades.*the export lacks [^.]*${names}`),
  });

  test.each([
    ['an old grade', '40'],
    ['an empty cell', undefined],
  ])("doesn't import %s for a student who has left the export", async (_, old) => {
    const term = new CanvasTerm();
    term.submit('ada', 70);
    term.submit('bert', 30);
    Object.assign(term.cells, { ada: '10', bert: old });
    await term.grade(ADDED);
    term.cells.bert = '50';
    term.omitted = ['bert'];
    const { code, said } = await term.grade(ADDED);
    expect([code, term.grades]).toEqual([0, '10,50,,']);
    expect(said).toContain("The table leaves out the gradebook's other assignments");
    expect(readTable(term)).toMatch(/bert,DS 1,30,Not on this roster/);

    term.omitted = [];
    expect([(await term.grade(ADDED)).code, term.grades]).toEqual([0, '10,50,,']);
    expect(readTable(term)).toMatch(/bert,DS 1,50(.00)?,30,/);
  });

  test("doesn't clear the grades of a submitter who was never in an export", async () => {
    const term = new CanvasTerm();
    term.mail('ada', 70);
    term.mail('bert', 30);
    term.cells.bert = '50';
    term.omitted = ['bert'];
    expect([(await term.grade({ ...ADDED, ...MAIL })).code, term.grades]).toEqual([0, ',50,,']);
  });

  test("doesn't clear the grades of a student whose row was added by hand", async () => {
    const term = new CanvasTerm();
    term.submit('ada', 70);
    term.cells.bert = '50';
    term.omitted = ['bert'];
    await term.grade(ADDED);
    fs.appendFileSync(`${term.top}/grades.csv`, '"Li, Bert",4102,bert,DS 1,,30,\n');
    expect([(await term.grade(ADDED)).code, term.grades]).toEqual([0, ',50,,']);
  });

  test.each([
    ['a student', () => 'bert', 'Bert'],
    ['a column', (term) => term.book.columns[0], 'Lab 1'],
  ])('needs review while the export lacks %s that an edit would import', async (_, omit, name) => {
    const term = new CanvasTerm();
    term.submit('ada', 70);
    term.submit('bert', 30);
    await term.grade(ADDED);
    term.edit('ada', '10');
    await term.grade(ADDED);
    term.cells.bert = '50';
    term.omitted = [omit(term)];
    const results = [await term.grade(ADDED), await term.grade(ADDED)];
    expect(term.grades).toBe('10,50,,');
    expect(results).toEqual([question(name), question(name)]);

    term.omitted = [];
    expect([(await term.grade(ADDED)).code, term.grades]).toEqual([0, '10,50,,']);
  });
});

test.each([
  ['a student', () => 'bert'],
  ['a column', (term) => term.book.columns[0]],
])('with --column, a table leaves alone %s that the export lacks', async (_, omit) => {
  const term = await startCanvasTerm();
  term.book.add('Part A');
  term.cells.bert = '50';
  term.omitted = [omit(term)];
  const { code } = await term.grade({ labs: ['lab1a'], column: 'Part A' });
  expect([code, term.grades]).toEqual([0, '70,50,56,']);
});
