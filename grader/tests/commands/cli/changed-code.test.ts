/** Follows a student who passes step A1, and then works on A2. The tests run in order. */
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { editSource } from '../../../tools/edit-source.ts';
import { Course } from '../../support/cli/bad-input/course.ts';

const course = new Course().shorten().useOneHost().skipTypeCheck();
const CLIENT = 'labs/lab1-rpc/client.ts';
const PASSED = `export function createClient(env) {
  const open = new Map();
  env.net.receive(({ id, result }) => open.get(id)?.(result));
  return {
    call(to, method, args, options) {
      const id = String(env.random());
      const { promise, resolve } = Promise.withResolvers();
      open.set(id, resolve);
      env.net.send(to, { kind: 'request', id, method, args });
      return promise;
    },
  };
}`;
const ATTEMPT = `${editSource(
  PASSED,
  'return promise;',
  `env.sleep(chooseTimeout(options)).then(() => resolve({ status: 'unknown' }));
      return promise;`,
)}
function chooseTimeout(options) {
  const within = options?.within ?? 10_000;
  return within + 1000;
}`;
const EXCERPT = /Recently changed code.*\n +chooseTimeout, labs[^]*« within = \d/;

async function run(command: string, code = 1): Promise<string> {
  const result = await course.run(command.split(' '));
  expect(result.code, result.out).toBe(code);
  return result.out;
}

async function readFirstHint(): Promise<string> {
  for (;;) {
    const hint = await run('hint', 0);
    if (hint.includes('Hint 1 of')) return hint;
  }
}

test('the first hint shows the function written since the last pass, with its values', async () => {
  course.write(CLIENT, PASSED);
  await run('grade lab1a1', 0);
  await run('grade lab1a2');
  expect(await run('hint', 0)).not.toContain('changed code');
  course.write(CLIENT, ATTEMPT);
  const report = await run('grade lab1a2');
  expect(report).not.toContain('changed code');
  expect(await readFirstHint()).toMatch(EXCERPT);
  expect(report).toMatch(/npm run replay .*\n +If the cause .* -- --open .* npm run hint/);
});

test("a failing run doesn't become the last pass, even if the old steps pass", async () => {
  await run('grade lab1a1+lab1a2');
  await run('grade lab1a1', 0);
  expect(fs.readdirSync(course.path('.grades/versions/lab1'))).toHaveLength(2);
  await run('grade lab1a2');
  expect(await readFirstHint()).toMatch(EXCERPT);
});

test('a scenario that tests an earlier step names it, and its hints come first', async () => {
  const scenario = 'grader/labs/lab1-rpc/scenarios/1a-no-reply.ts';
  course.change(scenario, "steps: ['A2'],", "steps: ['A2'], earlierStep: 'A1',");
  expect(await run('grade lab1a2'), 'A2 introduces the rule').not.toContain('also tests');
  const rules = 'grader/labs/lab1-rpc/rules/rule-texts.ts';
  course.change(rules, /(no later than its deadline\.',\s+from: )'A2'/, "$1'A1'");
  expect(await run('grade lab1a2')).toContain('also tests your work from step A1');
  const hints = [await readFirstHint()];
  while (!hints.at(-1).includes('That was the last hint')) hints.push(await run('hint', 0));
  expect(hints[0]).not.toContain('changed code');
  const steps = hints.flatMap((hint) => /step (\w+): A question/.exec(hint)?.[1] ?? []);
  expect(steps).toEqual(['A1', 'A2']);

  course.change(scenario, "earlierStep: 'A1'", "earlierStep: 'A3'");
  const { out } = await course.run(['grade', 'lab1a']);
  expect(out).toContain('earlierStep: expected a step before A2');
});
