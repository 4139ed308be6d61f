/** What a beginner is told after an ordinary mistake. */
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { editSource } from '../../../tools/edit-source.ts';
import { Course } from '../../support/cli/bad-input/course.ts';
import { findLine } from '../../support/find-line.ts';
import { readSampleFile } from '../../support/sample-program.ts';

const course = new Course().shorten();
const CLIENT = 'labs/lab1-rpc/client.ts';
const sample = readSampleFile(CLIENT);

const lastScreen = (out: string): string => out.split('\n').slice(-32).join('\n');
const grade = async (...flags: string[]): Promise<string> =>
  lastScreen((await course.run(['grade', '1a-first-call', '--jobs', '1', ...flags])).out);

test("the last screen and the hint have a type error, despite other files' syntax", async () => {
  course.write(CLIENT, editSource(sample, 'reply.id === call.id', 'id === call.id'));
  for (const file of ['labs/lab3-raft/log.ts', 'labs/lab1-rpc/unused.ts'])
    course.write(file, 'function half( {');
  const line = findLine(sample, 'reply.id ===');
  const error = `client.ts:${line}:12 (inside isReplyTo): Cannot find name 'id'.`;
  expect(await grade()).toContain(error);
  expect(lastScreen((await course.run(['hint'])).out)).toContain(error);

  // A submission in a different folder has none of the given files.
  fs.mkdirSync(course.path('upload'));
  fs.copyFileSync(course.path(CLIENT), course.path('upload/client.ts'));
  expect(await grade('--entry', 'upload')).toMatch(/^ {2}1 type error.*\n.*inside isReplyTo/m);
});

test('without a type error, the screen has the rule, and the hint adds the helpers', async () => {
  course.write(
    CLIENT,
    editSource(sample, 'await this.env.sleep(within)', 'this.env.sleep(within)'),
  );
  const screen = await grade();
  expect(screen).toMatch(/^✗ honest-outcome [^]*^ +giveUp, labs\/lab1-rpc\/client\.ts:\d+/m);
  expect((await course.run(['hint'])).out).toMatch(/^Hint 1 [^]*^ +call, [^]* endAfter, /m);
  expect(screen).not.toContain('type error');
});

test("an element that may be undefined isn't blamed for a failure", async () => {
  const failing = editSource(sample, 'await this.env.sleep(within)', 'this.env.sleep(within)');
  const indexing = `
export const first = (names: string[]): string => names[0];
export function forget(names: string[]) {
  let name = names[0];
  name = undefined; // This is an error only without noUncheckedIndexedAccess.
  return name;
}
`;
  course.write(CLIENT, failing + indexing);
  for (const text of [await grade(), (await course.run(['hint'])).out]) {
    expect(text).toContain('honest-outcome');
    expect(text).not.toContain('type error');
  }
  course.write(CLIENT, `${failing}${indexing}export const count: number = 'none';`);
  expect(await grade()).toMatch(/^ {2}1 type error.*\n.*'string' is not assignable to .*'number'/m);
});

test('a call that returns nothing is said to return undefined', async () => {
  course.write(CLIENT, editSource(sample, 'return promise as', 'void promise as'));
  const { out } = await course.run(['grade', '1a-first-call', '--jobs', '1']);
  expect(out).toContain('returned undefined');
  expect(out).not.toMatch(/\bnull\b/);
});

test('prints are shown at a todo, and a pass says how to see them', async () => {
  const printing = editSource(sample, 'this.begin(call);', "console.log('MY', 'PRINT'); $&");
  const unused =
    "// console.log(call);\nString(call.id).includes('console.log(1); env.trace(2)'); $&";
  course.write(CLIENT, editSource(sample, 'this.begin(call);', unused));
  const { out } = await course.run(['grade', '1a-reused-arguments', '--jobs', '1']);
  expect(out, 'only a given file printed').not.toContain('prints');
  course.write(CLIENT, printing);
  expect(await grade()).toContain('To see your prints: npm run replay 1a-first-call\n');
  course.write('labs/lab1-rpc/say.ts', "export const say = (env: any) => env.trace('hello');");
  const tracing = editSource(sample, 'this.begin(call);', 'say(this.env); $&');
  course.write(CLIENT, `import { say } from './say.ts';\n${tracing}`);
  expect(await grade(), 'a file that the student added').toContain('To see your prints');
  const todo = editSource(printing, 'this.begin(call);', "todo('A1');");
  course.write(CLIENT, `import { todo } from '#harness';\n${todo}`);
  expect(await grade()).toMatch(/MY PRINT\n.*npm run replay 1a-first-call\n/);
});

test("an unscored scenario's name leads to its step's hint", async () => {
  const { out } = await course.run(['hint', '1b-slow-and-busy']);
  expect(out).toMatch(/1b-slow-and-busy isn't scored[^]*B\d/);
});

test('a mistake in the worked example is shown once, with its line', async () => {
  const file = 'labs/lab1-rpc/worked-example.ts';
  const example = course.read(file);
  const play = async (mistake: string): Promise<string> => {
    course.write(file, editSource(example, 'message.result)', mistake));
    return (await course.run(['play', 'lab1', '--story', 'hasty'])).out;
  };
  const line = findLine(example, 'message.result');
  const located = new RegExp(`${file}:${line}:[^]*? ${line} \\| .*resolve\\(.*\\n +\\| +\\^`);
  const thrown = await play('(message as any).reply.result)');
  expect(thrown).toMatch(located);
  expect(thrown.match(/TypeError/g)).toHaveLength(1);
  expect(thrown).not.toMatch(/both calls end|next:/);
  expect(await play('message.result')).toMatch(located);
});
