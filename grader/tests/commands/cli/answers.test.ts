/** Follows a student who uses the worked answers. The tests share one course, and run in order. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { zipSync } from 'fflate';
import { beforeAll, expect, test } from 'vitest';
import { affectsScores, listCourseFiles } from '../../../class/grading/course-version.ts';
import { listAnswerPrograms } from '../../../class/similar/list-answer-programs.ts';
import { unpackEntry } from '../../../uploads/download/unpack-entry.ts';
import { parseTarget } from '../../../cli/args/targets.ts';
import { buildProgramAfter } from '../../../programs/answers/answers.ts';
import { findSkeleton } from '../../../course/skeletons.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { Course } from '../../support/cli/bad-input/course.ts';
import { listFiles } from './workspace/list-files.ts';

const course = new Course().shorten().useOneHost().skipTypeCheck();
const lab1 = findLab('lab1');
const CLIENT = 'labs/lab1-rpc/client.ts';
const COPY = '.grades/answers/lab1a2';
const ownClient = course.read(CLIENT);
const answerClient = buildProgramAfter(lab1, 'A2').get('client.ts');

async function run(command: string, code = 0): Promise<string> {
  const result = await course.run(command.split(' ').filter((word) => word !== '--'));
  expect(result.code, result.out).toBe(code);
  return result.out;
}

/** Returns the arguments of the command that `text` suggests. */
const findCommand = (text: string, name: string): string =>
  new RegExp(`(?<=(?:npm run|git) )${name} .*`).exec(text)?.[0] ?? '';

let shown: string;
beforeAll(async () => {
  // Without hints in the assignment, the first hint is also the last.
  course.write('labs/lab1-rpc/README.md', '');
  shown = await run('solution lab1a2');
});

test("a step shows only its own answer, and leaves the student's files alone", () => {
  expect(shown.match(/^Answer \w+:/gm)).toEqual(['Answer A2:']);
  expect(course.read(`${COPY}/client.ts`)).toBe(answerClient);
  expect(course.read(`${COPY}/server.ts`)).toBe(findSkeleton('labs/lab1-rpc/server.ts'));
  expect(course.read(CLIENT)).toBe(ownClient);
});

test('the copy has the imports that the answer leaves out, and the answer says so', () => {
  expect(answerClient).toMatch(/^import .*DEADLINE/m);
  expect(shown).not.toMatch(/^[ +-] import /m);
  expect(shown).toContain('omit changes to the imports of client.ts.');
});

test('a part lists its answers', async () => {
  expect((await run('solution lab1a')).match(/(?<=npm run solution lab1)\w+/g)).toEqual(
    lab1.parts[0]?.steps.map(({ id }) => id.toLowerCase()),
  );
});

test('the suggested diff compares only the programs', () => {
  const { stdout } = spawnSync('git', findCommand(shown, 'diff').split(' '), {
    cwd: course.folder,
  });
  expect(String(stdout)).toContain(`${COPY}/client.ts`);
  expect(String(stdout)).not.toContain('.test.ts');
});

test('the copy passes its step, which records nothing', async () => {
  expect(await run(findCommand(shown, 'grade'))).not.toContain('npm run solution');
  const saved = fs.readdirSync(course.path('.grades'));
  const records = ['scenarios.txt', 'scores.txt', 'stamps.txt', 'starts.txt', 'steps.txt'];
  for (const name of [...records, 'lab1.json', 'other-program.json', 'versions'])
    expect(saved).not.toContain(name);
});

test("the copy isn't a submission, even if there is nothing else", async () => {
  fs.cpSync(course.path(COPY), course.path(`ada/${COPY}`), { recursive: true });
  const client = fs.readFileSync(course.path(`${COPY}/client.ts`));
  fs.writeFileSync(course.path('ada.zip'), zipSync({ [`work/${COPY}/client.ts`]: client }));
  for (const upload of ['ada', 'ada.zip'])
    expect(await unpackEntry(lab1, course.path(upload))).toBeInstanceOf(Error);
});

test('a copy that differs is kept, and the commands use a fresh one', async () => {
  expect(await run('solution lab1a2')).toBe(shown);
  course.write(`${COPY}/client.ts`, '// Mine.\n');
  expect(findCommand(await run('solution lab1a2'), 'grade')).toContain(`${COPY}-2`);
  expect(course.read(`${COPY}/client.ts`)).toBe('// Mine.\n');
  expect(course.read(`${COPY}-2/client.ts`)).toBe(answerClient);
});

test("continuing from an answer asks first, and keeps the student's work if repeated", async () => {
  const confirmed = findCommand(await run(findCommand(shown, 'reset')), 'reset');
  expect(course.read(CLIENT)).toBe(ownClient);
  await run(confirmed);
  await run(confirmed);
  expect(course.read(CLIENT)).toBe(answerClient);
  const backups = fs.readdirSync(course.path('.grades/before-reset'));
  expect(backups.map((time) => course.read(`.grades/before-reset/${time}/${CLIENT}`))).toEqual([
    ownClient,
  ]);
});

test('the last hint and a passing practice run name the answer', async () => {
  expect(await run('hint lab1a3')).toContain('npm run solution lab1a3');
  expect((await run('grade lab1a2')).match(/npm run solution.*/g)).toEqual([
    'npm run solution lab1a2',
  ]);
  expect(await run('grade lab1a2 --salt exam')).not.toContain('npm run solution');
  expect(await run('grade lab1a3', 1)).not.toContain('npm run solution');
});

test('progress and hints follow a reset, and come back with the files', async () => {
  const readProgress = async () => /^Lab 1 .*\n[^]*?(?=^Lab 2)/m.exec(await run('progress'))?.[0];
  course.write(CLIENT, `${answerClient}// Mine.\n`);
  await run('grade lab1a', 1);
  const before = await readProgress();
  const preview = await run('reset lab1a1 --answer');
  expect(preview).toMatch(/later steps A2, A3/);
  await run(findCommand(preview, 'reset'));
  expect(await run('hint')).toMatch(/since your last reset[^]*about step A2/);
  expect(await readProgress()).toContain('A 1/5');
  const restarted = await run('reset lab1 --yes');
  expect(await readProgress()).toMatch(/ 0\/100 .* A · /);
  await run(findCommand(restarted, 'reset'));
  expect(before).toMatch(/ [1-9]\d*\/100 .* A 2\/5/);
  expect(await readProgress()).toBe(before);
});

test("an answer's code has no points and no finished part until it is graded", async () => {
  course.write(CLIENT, `${answerClient}// Mine.\n`);
  await run('grade lab1a', 1);
  await run('reset lab1b1 --answer --yes');
  expect(await run('progress')).toMatch(/ 0\/100 .* A 5\/5 {2}B 1\/4[^]*Next: step B2/);
  await run('grade lab1a');
  expect(await run('progress')).toMatch(/ 25\/100 .* A ✓/);
  await run('reset lab1 --yes');
  course.write(CLIENT, `${answerClient}// Mine.\n`);
});

test('an independent part runs without the other parts, and leaves them alone', async () => {
  expect(await run('solution lab7c2')).toMatch(/^Answer C:/);
  await run('grade lab7c1 --seeds 1 --entry .grades/answers/lab7c');
  const register = findSkeleton('labs/lab7-project/register.ts');
  expect(course.read('.grades/answers/lab7c/register.ts')).toBe(register);
  const replaced = await run('reset lab7c --answer');
  expect(replaced).toContain('replicated-store.ts');
  expect(replaced).not.toContain('register.ts');
});

test("the answer is shown even if its program can't be written", async () => {
  course.write('.grades/answers/lab1a1', '');
  const out = await run('solution lab1a1');
  expect(out).toMatch(/^Answer A1:[^]*cannot be written to \.grades\/answers/);
  expect(out).toContain('\n  Read: notes/21-security.md#forgery\n');
  expect(out).not.toContain('--entry');
});

test('a whole lab names the plain program first, and never overwrites a file', async () => {
  const own = course.read(CLIENT);
  const out = await run('solution lab1');
  expect(out).toMatch(/^Read this first[^]*answers\/lab1\.\n[^]*is in solutions\/lab1-rpc\./);
  for (const [file, text] of buildProgramAfter(lab1, 'D4'))
    expect(course.read(`.grades/answers/lab1/${file}`)).toBe(text);

  course.write('.grades/answers/lab1/client.ts', '// Mine.\n');
  const command = findCommand(await run('solution lab1'), 'grade');
  expect(command).toBe('grade lab1 -- --entry .grades/answers/lab1-2');
  expect(await run(`${command} --seeds 1`)).toMatch(/RPC: ([1-9]\d*)\/\1\b/);
  expect(course.read('.grades/answers/lab1/client.ts')).toBe('// Mine.\n');
  expect(course.read(CLIENT)).toBe(own);
});

test('the plain program has every independent part', async () => {
  await run('solution lab7');
  for (const file of findLab('lab7').parts.flatMap(({ files }) => files))
    expect(course.read(`.grades/answers/lab7/${file}`)).not.toContain('todo(');
});

test("the plain program needs every required answer, but no challenge's", async () => {
  fs.rmSync(course.path('solutions/lab2-mapreduce/steps/e1.md'));
  expect(await run('solution lab2')).toMatch(/^Read this first/);
  fs.rmSync(course.path('solutions/lab2-mapreduce/steps/d2.md'));
  expect(await run('solution lab2')).toMatch(/^The reference solution is in/);
});

test('class similar notices a copy of the answers, and lists it once', async () => {
  fs.mkdirSync(course.path('class/eve'), { recursive: true });
  for (const [file, text] of buildProgramAfter(lab1, 'B4')) course.write(`class/eve/${file}`, text);
  const out = await run('class similar class lab1b --jobs 1');
  expect(out.match(/the worked answers and eve: the same .* (\d+) of \1 /g)).toHaveLength(1);
});

test.each([
  ['lab1', 3],
  ['lab1b', 1],
])('class similar %s knows the program at the end of each part from there on', (name, first) => {
  expect(listAnswerPrograms(parseTarget(name))).toEqual(
    lab1.parts.slice(first).map(({ steps }) => buildProgramAfter(lab1, steps.at(-1)?.id ?? '')),
  );
});

test("an answer's page isn't part of the version that a class is graded with", () => {
  expect(listCourseFiles().filter((file) => file.includes('/steps/'))).toEqual([]);
  expect(affectsScores('solutions/lab1-rpc/steps/a1.md')).toBe(false);
});

test('without the solutions nothing offers an answer, even if a merge adds the pages', async () => {
  for (const file of listFiles(course.path('solutions')))
    if (!file.includes('/steps/')) fs.rmSync(course.path(`solutions/${file}`));
  for (const command of ['hint lab1a4', 'grade lab1a2', 'help', 'help reset', 'help solution'])
    expect(await run(command)).not.toMatch(/worked answer|npm run solution/);
  for (const command of ['solution lab1', 'solution lab1a3', 'reset lab1a3 --answer --yes'])
    expect(await run(command, 2)).toContain('Your instructor has left');
});
