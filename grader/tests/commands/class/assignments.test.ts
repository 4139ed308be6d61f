/**
 * Tests which gradebook column and which suite a grading run uses. The stub grader adds 100 times
 * the suite's revision number to each score, so a score shows which suite produced it.
 */
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { gradeWithStubSuite, stubSuite } from '../../support/class/stub-suites.ts';
import {
  NEW_SALT,
  OLD_SALT,
  CLIENT,
  makeFolder,
  runClass,
  writeFiles,
  zip,
} from '../../support/class/try-class.ts';

function startTerm(files = {}) {
  const program = zip({ [CLIENT]: '1', 'labs/lab3-raft/raft.ts': '3' });
  const top = makeFolder({
    'roster.csv': 'Login,One,Two\nada,,\nbo,,\n',
    'in/ada.zip': program,
    'late/bo.zip': program,
    ...stubSuite('a/tests', 'lab1', 1),
    ...files,
  });
  async function run({ suites, ...flags } = {}) {
    const suite = suites && { suites: `${top}/${suites}` };
    const result = await runClass(top, { runTasks: gradeWithStubSuite, ...flags, ...suite });
    const [header, ...rows] = result.read('grades.csv');
    const columns = header
      .map((name, i) => [name.replace(' (of 100)', ''), rows.map((row) => row[i]).join()])
      .filter(([name, cells]) => !['Login', 'remarks'].includes(name) && cells !== ',');
    return { ...result, table: Object.fromEntries(columns) };
  }
  /** Removes the fields that a 1.4.0 ledger didn't have. */
  function downgrade() {
    const text = fs.readFileSync(`${top}/grades.ledger.json`, 'utf8');
    const old = text.replaceAll(/"(assignments|versions?)":/g, '"unknown":');
    writeFiles(top, { 'grades.ledger.json': old });
  }
  return { top, run, downgrade };
}

const [SUITE, LATE] = [{ suites: 'a/tests' }, { download: 'late' }];

test('suites in folders with the same name get a column each', async () => {
  const { run } = startTerm({
    ...stubSuite('b/tests', 'lab3', 2),
    ...stubSuite('c/tests', 'lab1', 3, 'other'),
  });
  await run(SUITE);
  await run({ suites: 'b/tests', labs: ['lab3'] });
  await run({ suites: 'c/tests' });
  const { table, code } = await run({ ...LATE, suites: 'b/tests', labs: ['lab3'] });
  expect([code, table]).toEqual([
    0,
    { tests: '101,', 'lab3-tests': '203,203', 'lab1-tests': '301,' },
  ]);
});

test('a renamed suite keeps its column and its decisions, and nobody is regraded', async () => {
  const { top, run } = startTerm({
    'grades.decisions.csv': 'submission,students,note,lab,points\n,ada,Typo,tests,+5\n',
  });
  await run(SUITE);
  fs.renameSync(`${top}/a/tests`, `${top}/exam`);
  expect((await run({ suites: 'exam' })).said).toContain('0 new grades');
  const { table, code } = await run({ ...LATE, suites: 'exam' });
  expect([code, table]).toEqual([0, { tests: '106,101' }]);
});

test('without --column, a suite is reused until --no-suites adds a column', async () => {
  const { run } = startTerm(stubSuite('lab1', 'lab1', 2, 'other'));
  await run(SUITE);
  expect((await run()).table).toEqual({ tests: '101,' });
  expect((await run({ 'no-suites': true })).said).toMatch(
    /"tests" was graded with --suites \S*a\/tests/,
  );
  const { table } = await run({ suites: 'lab1' });
  expect(table).toEqual({ tests: '101,', lab1: '1,', 'lab1-2': '201,' });
});

test('two gradebook columns of one lab each remember their suite', async () => {
  const { run } = startTerm(stubSuite('b/tests', 'lab1', 2));
  await run({ ...SUITE, column: 'One' });
  await run({ suites: 'b/tests', column: 'Two' });
  await expect(run(LATE)).rejects.toThrow('Choose one with --column');
  await run({ ...LATE, column: 'Two' });
  expect((await run({ ...LATE, column: 'one' })).table).toEqual({ One: '101,101', Two: '201,201' });
});

test('a renamed column needs --suites again, and reuses it when parts are added', async () => {
  const { top, run } = startTerm();
  await run({ ...SUITE, column: 'One', labs: ['lab1a'] });
  writeFiles(top, { 'roster.csv': 'Login,RPC\nada,\nbo,\n' });
  await expect(run({ column: 'RPC', labs: ['lab1a'] })).rejects.toThrow('This column is new');
  expect((await run({ ...SUITE, column: 'RPC', labs: ['lab1a'] })).table).toEqual({ RPC: '101,' });
  const { code, table, said } = await run({ ...LATE, column: 'RPC' });
  expect([code, table, said]).toEqual([1, { RPC: '101,101' }, expect.stringContaining('/in: ada')]);
});

test("grading a single scenario doesn't make a column forget its suite", async () => {
  const { run } = startTerm();
  await run({ ...SUITE, column: 'One' });
  await run({ ...SUITE, column: 'One', only: 'large' });
  await expect(run({ column: 'One', only: '1a-swarm' })).rejects.toThrow('has no scenario');
  expect(await run()).toMatchObject({ code: 0, table: { One: '101,' } });
});

test('a part for which the suite has no scenarios is an error, not a zero', async () => {
  const { top, run } = startTerm();
  await expect(run({ ...SUITE, labs: ['lab1b'] })).rejects.toThrow('no scenarios for part B');
  expect(fs.readdirSync(top).filter((name) => name.startsWith('grades'))).toEqual([]);
  const { table, said } = await run({ ...SUITE, labs: ['lab1a', 'lab1b'] });
  expect([table, said]).toEqual([{ 'tests-a': '101,' }, expect.stringContaining('skipped')]);
});

test('regrading one student reuses the suite, and a fixed score is never outdated', async () => {
  const { top, run } = startTerm();
  await run({ ...SUITE, column: 'One' });
  await run(LATE);
  writeFiles(top, stubSuite('a/tests', 'lab1', 2));
  expect(await run({ student: 'ada' })).toMatchObject({ code: 1, table: { One: '201,101' } });
  writeFiles(top, { 'grades.decisions.csv': 'submission,students,note,points\n,bo,Fine,to 101\n' });
  expect(await run()).toMatchObject({ code: 0, table: { One: '201,101' } });
});

test('an old ledger asks for the suite once, and unknown versions are not outdated', async () => {
  const { top, run, downgrade } = startTerm(stubSuite('b/tests', 'lab3', 2));
  await run({ ...SUITE, column: 'One' });
  downgrade();
  await run({ suites: 'b/tests', labs: ['lab3'], column: 'Two' });
  await expect(run({ ...LATE, column: 'One' })).rejects.toThrow("doesn't record its folder");
  writeFiles(top, stubSuite('a/tests', 'lab1', 3));
  await run({ ...LATE, ...SUITE });
  expect(await run(LATE)).toMatchObject({ code: 0, table: { One: '101,301', Two: '203,' } });
});

test('a table that has lost its ledger asks for the suite too', async () => {
  const { top, run } = startTerm();
  const flags = { column: 'One', salt: OLD_SALT };
  await run({ ...SUITE, ...flags });
  fs.rmSync(`${top}/grades.ledger.json`);
  await expect(run({ ...LATE, ...flags })).rejects.toThrow('last graded with a suite');
  expect((await run({ ...LATE, ...SUITE, ...flags })).table).toEqual({ One: '101,101' });
});

test("a second suite never takes over the first one's column by resembling it", async () => {
  const { top, run } = startTerm({ ...stubSuite('b', 'lab1', 2), ...stubSuite('c', 'lab1', 3) });
  writeFiles(top, { 'roster.csv': 'Login,One: RPC\nada,\nbo,\n' });
  await run({ ...SUITE, column: 'One' });
  expect((await run({ suites: 'b' })).table).toEqual({ 'One: RPC': '101,', b: '201,' });
  fs.rmSync(`${top}/a`, { recursive: true });
  writeFiles(top, { 'roster.csv': 'Login,One: RPC,One: Bonus\nada,,\nbo,,\n' });
  const { table } = await run({ suites: 'c', column: 'One: Bonus' });
  expect(table).toEqual({ 'One: RPC': '101,', 'One: Bonus': '301,' });
});

test('a decision keeps applying under the former name of a replacement suite', async () => {
  const { top, run } = startTerm({
    ...stubSuite('b', 'lab1', 2),
    'grades.decisions.csv': 'submission,students,note,lab,points\n,ada,Typo,b,+5\n',
  });
  await run({ ...SUITE, column: 'One' });
  await run({ suites: 'b', column: 'One' });
  fs.renameSync(`${top}/b`, `${top}/c`);
  expect((await run({ suites: 'c' })).table).toEqual({ One: '206,' });
});

test('regrading one student with other settings marks only that grade as outdated', async () => {
  const { run } = startTerm();
  await run();
  await run(LATE);
  expect((await run({ student: 'ada', seeds: 9 })).said.match(/\w+: (ada|bo)/g)).toEqual([
    'in: ada',
  ]);
});

test.each([SUITE, { salt: NEW_SALT }])('old grades are outdated after adding %o', async (flags) => {
  const { run, downgrade } = startTerm();
  await run({ column: 'One' });
  downgrade();
  expect((await run({ ...LATE, ...flags, column: 'One' })).code).toBe(1);
});

test("an old ledger's superseded suite doesn't bring its scores back", async () => {
  const { top, run, downgrade } = startTerm(stubSuite('b', 'lab1', 2));
  await run({ ...SUITE, column: 'Two' });
  await run({ suites: 'b', column: 'One' });
  downgrade();
  // Recreate the ledger that 1.4.0 wrote when suite b took over the other suite's column.
  const ledger = JSON.parse(fs.readFileSync(`${top}/grades.ledger.json`, 'utf8'));
  ledger.flags.tests.column = 'One';
  ledger.students[0].grades.shift();
  writeFiles(top, { 'grades.ledger.json': JSON.stringify(ledger) });
  expect((await run({ ...LATE, suites: 'b', column: 'One' })).table).toEqual({ One: '201,201' });
});

test('an old column keeps its seeds until it gets a new salt', async () => {
  const { run, downgrade } = startTerm();
  await run({ salt: OLD_SALT });
  downgrade();
  const settings = [];
  const runTasks = (tasks, onEnd) => {
    settings.push(tasks[0].job.settings);
    return gradeWithStubSuite(tasks, onEnd);
  };
  for (const flags of [{}, LATE, { labs: ['lab3'] }, { salt: NEW_SALT }])
    await run({ ...flags, runTasks });
  expect(settings).toEqual([
    { seedKey: OLD_SALT },
    { seedKey: OLD_SALT },
    { salt: OLD_SALT },
    { salt: NEW_SALT },
  ]);
});

test('a suite that reads files itself is always regraded, and needs review', async () => {
  const { top, run } = startTerm();
  fs.appendFileSync(`${top}/a/tests/scenarios/large.ts`, "export { readFileSync } from 'node:fs';");
  await run(SUITE);
  const { code, said } = await run(SUITE);
  expect([code, said]).toEqual([
    1,
    expect.stringMatching(/inputs can't be detected[^]*1 new grade/),
  ]);
});

test('omitting --seeds needs review if a score changes', async () => {
  const { run } = startTerm();
  const runTasks = (tasks, onEnd) =>
    gradeWithStubSuite(tasks, (task, result) => onEnd(task, { ...result, score: 7 }));
  await run({ seeds: 9, runTasks });
  expect(await run()).toMatchObject({ code: 1, said: expect.stringContaining('omitted --seeds') });
  expect((await run()).code).toBe(0);
});

test("a suite with the same folder name and scenario IDs doesn't overwrite the first", async () => {
  const { top, run } = startTerm(stubSuite('b/tests', 'lab1', 2));
  await run(SUITE);
  const table = { tests: '101,', 'lab1-tests': '201,' };
  expect(await run({ suites: 'b/tests' })).toMatchObject({ code: 1, table });
  // Follow the printed advice for replacing the first suite.
  writeFiles(top, {
    ...stubSuite('a/tests', 'lab1', 2),
    'grades.csv': 'Login,One,Two,tests (of 100),remarks\nada,,,101,\nbo,,,,\n',
  });
  const replaced = await run(SUITE);
  expect([replaced.code, replaced.table]).toEqual([0, { tests: '201,' }]);
});

test.each([
  ['the built-in tests', 33, 3, 'accepted'],
  ['a suite that dropped a scenario', 32, 3, 'was graded with a suite'],
  ['a suite that moved points', 33, 4, 'was graded with a suite'],
])('an old column named lab1 is recognized as using %s', async (_, length, score, expected) => {
  const { run, downgrade } = startTerm();
  const failed = Array.from({ length: length - 1 }, () => ({
    id: '1a-swarm',
    verdict: 'fail',
    score: 0,
  }));
  const scenarios = [{ id: '1a-first-call', verdict: 'pass', score }, ...failed];
  const runTasks = (tasks, onEnd) =>
    gradeWithStubSuite(tasks, (task, result) => onEnd(task, { ...result, scenarios }));
  await run({ column: 'One', runTasks });
  downgrade();
  expect(await run(LATE).then(() => 'accepted', String)).toContain(expected);
});

test('using --salt on a table without a ledger warns that the seeds may differ', async () => {
  const { top, run } = startTerm();
  expect((await run({ salt: OLD_SALT })).said).not.toContain('different seeds');
  fs.rmSync(`${top}/grades.ledger.json`);
  expect((await run({ ...LATE, salt: OLD_SALT })).said).toContain('different seeds');
});

test("a trial's suite carries over to the whole lab, but its --seeds don't", async () => {
  const { run } = startTerm();
  const runTasks = (tasks, onEnd) =>
    gradeWithStubSuite(tasks, (task, result) => onEnd(task, { ...result, score: 5 }));
  await run({ ...SUITE, column: 'One', only: 'large', seeds: 2, runTasks });
  expect(await run({ column: 'One' })).toMatchObject({ code: 0, table: { One: '101,' } });
});

test("an adjustment for a lab applies to its suite's column, if there is only one", async () => {
  const { run } = startTerm({
    ...stubSuite('b', 'lab1', 2),
    'grades.decisions.csv': 'submission,students,note,lab,points\n,ada,Typo,lab1,+5\n',
  });
  expect(await run({ ...SUITE, column: 'One' })).toMatchObject({ code: 0, table: { One: '106,' } });
  const table = { One: '106,', Two: '201,' };
  expect(await run({ suites: 'b', column: 'Two' })).toMatchObject({ code: 1, table });
});

test('changing what a suite shows makes no grade outdated', async () => {
  const { top, run } = startTerm();
  await run({ ...SUITE, column: 'One' });
  await run(LATE);
  const manifest = fs.readFileSync(`${top}/a/tests/lab.ts`, 'utf8');
  writeFiles(top, { 'a/tests/lab.ts': manifest.replace('parts:', "shows: 'claim', $&") });
  const { code, said } = await run({ reports: `${top}/reports` });
  expect([code, said]).toEqual([0, expect.stringMatching(/earlier suite allowed[^]*1 new grade/)]);
});
