/** `--student LOGIN --open` repeats the run behind a grade, even in a clone without its salt. */
import fs from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { Course } from '../../support/cli/bad-input/course.ts';
import { writeFiles } from '../../support/temp-folder.ts';

const course = new Course().useOneHost();
const run = (line: string) => course.run(`class ${line} --out grades.csv`.split(' '));
let first;

beforeAll(async () => {
  for (const folder of ['in', 'other'])
    fs.cpSync(course.path('labs/lab1-rpc'), course.path(`${folder}/ada`), { recursive: true });
  fs.rmSync(course.path('labs/lab1-rpc/asking.ts'));
  course.change('in/ada/client.ts', 'this.env.net.send(', 'void (');
  fs.writeFileSync(course.path('export.csv'), 'Login,Lab 1\nada,\nbo,\n');
  fs.rmSync(course.path('.grades/salt'), { force: true });
  const roster = ['--roster', 'export.csv', '--column', 'Lab 1', '--reports', 'reports'];
  first = await course.run(['class', 'in', 'lab1a1', '--seeds', '1', ...roster]);
  fs.rmSync(course.path('.grades/salt'));
});

test('the run that generates a salt says so', () => {
  expect(first).toEqual({ code: 0, out: expect.stringContaining('Generated a new secret salt') });
});

test("the run has the table's seeds, needs no export, and changes no grade", async () => {
  const ledger = course.read('grades.ledger.json');
  const { code, out } = await run('in lab1 --student ada --open');
  const [, key] = /1a-first-call .*--seed-key (\w+)/.exec(course.read('reports/ada/lab1a1.txt'));
  const { seed } = JSON.parse(course.read('.grades/failures/1a-first-call.json'));
  expect([code, seed.text]).toEqual([1, expect.stringContaining(key)]);
  expect(out).toMatch(/^ada scored 0 in lab1a1[^]*\.html/);
  expect(out).not.toContain('may differ');
  expect(course.read('grades.ledger.json')).toBe(ledger);
  expect(fs.existsSync(course.path('.grades/salt'))).toBe(false);
});

test.each([
  ['claim', "shows: 'claim'"],
  ['nothing', "showsFor: { secret: 'nothing' }"],
])("the instructor sees a failure that the student's report hides (%s)", async (name, setting) => {
  writeFiles(course.path(name), {
    'lab.ts': `export default { lab: 'lab1', parts: { A: ['secret'] }, ${setting} };`,
    'scenarios/secret.ts': `import { expect } from 'vitest';
      export default { title: 'a call succeeds.', steps: ['A1'], points: 1, seeds: 1,
        async run(story) {
          story.addGivenBank();
          story.addClients(['c1']);
          expect((await story.balance('c1')).status).toBe('ok');
        } };`,
  });
  const command = ['class', 'in', 'lab1', '--out', `${name}.csv`];
  await course.run([...command, '--suites', name, '--reports', `${name}-reports`]);
  const { out } = await course.run([...command, '--student', 'ada', '--open']);
  expect(out).toContain("expected 'unknown' to be 'ok'");

  await course.run([...command, '--student', 'ada']);
  const report = course.read(`${name}-reports/ada/${name}.txt`);
  expect(report).toContain('0/1');
  expect(report).not.toContain('unknown');
});

test.each([
  ['other --student ada', 'That was "ada" in in.'],
  ['in lab2 --student ada', 'lab1a1 --column "Lab 1"'],
  ['in --student bo', 'no graded submission by bo'],
  ['in --student ada --late 0', 'Omit --late'],
  ['in', 'Choose the student with --student'],
])('class %s --open says what to do', async (line, advice) => {
  expect(await run(`${line} --open`)).toEqual({ code: 2, out: expect.stringContaining(advice) });
});
