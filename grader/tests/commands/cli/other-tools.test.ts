/** The course works with vitest's features, and with the files that other tools leave behind. */
import fs from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';
import { collectOutput, Course } from '../../support/cli/bad-input/course.ts';
import { watchVitest } from '../../support/cli/watch-vitest.ts';
import { writeFiles } from '../../support/temp-folder.ts';

const course = new Course().skipTypeCheck().useOneHost();
fs.copyFileSync(path.join(ROOT, 'vitest.config.ts'), course.path('vitest.config.ts'));

const CLIENT = 'labs/lab1-rpc/client.ts';

/** Returns a test file in which `run()` runs a deposit. It imports none of the student's files. */
const writeTests = (tests: string): string => `import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab1';
import { expect, test, vi } from 'vitest';
const run = async (duringRun = () => {}) => {
  const deposit = defineScenario({
    title: 'a deposit gets a reply.',
    async run(story) {
      story.addBank();
      story.addClients(['c1']);
      duringRun();
      await story.deposit('c1', 10);
    },
  });
  return (await runScenario(deposit, { lab: 'lab1' })).run;
};
${tests}`;

test('saving a file reruns the tests of its lab, and of the labs that build on it', async () => {
  const helper = 'labs/lab1-rpc/util/helper.ts';
  const client = `import './util/helper.ts';\n${course.read(CLIENT)}`;
  const other = "import { test } from 'vitest'; test('other', () => {});";
  writeFiles(course.folder, {
    [helper]: 'export {};',
    'labs/lab1-rpc/mine/watched.spec.ts': writeTests(
      "test('own', async () => expect((await run()).verdict).toBe('pass'));",
    ),
    'labs/lab4-kv/mine/watched.test.ts': other,
  });
  const watcher = await watchVitest(course.folder, 'mine/watched');
  const listResults = (out: string) => out.match(/[✓×] labs\/lab\d/g)?.toSorted();
  expect(listResults(watcher.firstRun)).toEqual(['✓ labs/lab1', '✓ labs/lab4']);
  const original = course.read(CLIENT);
  expect(listResults(await watcher.save(CLIENT, client))).toEqual(['✓ labs/lab1']);
  expect(listResults(await watcher.save(helper))).toEqual(['× labs/lab1']);
  expect(listResults(await watcher.save(CLIENT, original))).toEqual(['✓ labs/lab1']);
  expect(listResults(await watcher.save('labs/lab3-raft/new.ts', ''))).toEqual(['✓ labs/lab4']);
});

test('saving a file also reruns the tests that import it, and those outside any lab', async () => {
  const saved = 'labs/lab1-rpc/numbers.ts';
  const writeTest = (start: string): string =>
    `${start}; import { expect, test } from 'vitest'; test('n', () => expect(n).toBe(0));`;
  writeFiles(course.folder, {
    [saved]: 'export const n = 0;',
    'labs/tests/helper.ts': "export * from '../lab1-rpc/numbers.ts';",
    'labs/tests/probe-direct.test.ts': writeTest("import { n } from '../lab1-rpc/numbers.ts'"),
    'labs/tests/probe-outside.test.ts': writeTest('const n = 0'),
    'labs/lab2-mapreduce/probe-indirect.test.ts': writeTest(
      "import { n } from '../tests/helper.ts'",
    ),
    'labs/lab2-mapreduce/probe-unrelated.test.ts': writeTest('const n = 0'),
  });
  const watcher = await watchVitest(course.folder, 'probe-');
  expect(watcher.firstRun).toMatch(/Tests +4 passed/);
  const rerun = await watcher.save(saved, 'export const n = 1;');
  expect(rerun.match(/[✓×] labs\/[^.]+/g)?.toSorted()).toEqual([
    '× labs/lab2-mapreduce/probe-indirect',
    '× labs/tests/probe-direct',
    '✓ labs/tests/probe-outside',
  ]);
});

const STUBS = writeTests(`
test('stubs', async () => {
  const { digest, verdict } = await run();
  expect(verdict).toBe('pass');
  expect((await run(() => vi.useFakeTimers())).digest).toBe(digest);
  vi.useRealTimers();
  vi.useFakeTimers();
  vi.spyOn(process, 'nextTick').mockImplementation(() => {});
  const stub = () => {
    throw new Error('stub');
  };
  for (const name of ['structuredClone', 'TextEncoder', 'Map']) vi.stubGlobal(name, stub);
  const runs = await Promise.all([run(), run()]);
  const isStillStubbed = Map === stub && 'clock' in setImmediate;
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  vi.useRealTimers();
  expect([isStillStubbed, ...runs.map((one) => one.digest)]).toEqual([true, digest, digest]);
});`);

test('fake timers and stubbed globals are set aside while a scenario runs', async () => {
  writeFiles(course.folder, { 'labs/lab1-rpc/b-server.test.ts': STUBS });
  const { code, out } = await course.run(['open', 'lab1b']);
  expect([code, out]).toEqual([0, expect.stringMatching(/Tests +1 passed \(1\)/)]);
});

test("macOS's metadata files are ignored", async () => {
  expect((await course.run(['suite', 'new', 'lab1', 'suite'])).code).toBe(0);
  for (const name of fs.readdirSync(course.folder, { recursive: true, encoding: 'utf8' }))
    if (/^(labs|grader.labs.lab1|suite).*\.ts$/.test(name) && !name.includes('node_modules'))
      course.write(path.join(path.dirname(name), `._${path.basename(name)}`), '\0\u0005Mac OS X');
  const graded = await course.run(['grade', 'first-test', '--suites', 'suite', '--seeds', '1']);
  expect([graded.code, graded.out]).toEqual([0, expect.not.stringContaining('._')]);
  // If bundling fails, a command still works, but starts much more slowly.
  expect(fs.readdirSync(course.path('node_modules/.cache/partial-failure'))).toContainEqual(
    expect.stringMatching(/^cli-grade-/),
  );
  const listed = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly'];
  const { out } = await collectOutput(course.node(listed));
  expect(out).toContain('labs/lab1-rpc/a-client.test.ts');
  expect(out).not.toContain('._');
});

test.each([[[]], [['--suites', 'yarn-suite']]])(
  'a Yarn manifest in a parent folder is named, with the flags %j',
  async (flags) => {
    if (flags.length > 0) await course.run(['suite', 'new', 'lab1', 'yarn-suite']);
    const owner = { packageLocation: './', packageDependencies: [], linkType: 'SOFT' };
    const state = JSON.stringify({ packageRegistryData: [['home', [['workspace:.', owner]]]] });
    const use = 'hydrateRuntimeState(JSON.parse(RAW_RUNTIME_STATE), {});';
    course.write('../.pnp.cjs', `const RAW_RUNTIME_STATE = '${state}';\n${use}`);
    onTestFinished(() => fs.rmSync(course.path('../.pnp.cjs')));
    const { code, out } = await course.run(['grade', 'lab1a', '--seeds', '1', ...flags]);
    expect([code, out]).toEqual([2, expect.stringMatching(/esbuild says: [^]*\.\.\/\.pnp\.cjs/)]);
  },
);

const PROPERTIES = `import * as fc from 'fast-check';
import { expect, test } from 'vitest';
const wrong = fc.property(fc.nat(), (n) => n < 0);
const slow = fc.asyncProperty(fc.nat(), () => new Promise((end) => setTimeout(end, 1e6, false)));
test('false and ignored', () => void fc.assert(wrong));
test('unfinished', () => void fc.assert(slow));
test('false and awaited', async () => await fc.assert(wrong));
test('expected to be false', () => expect(fc.assert(wrong)).rejects.toThrow());
test('true', () => void fc.assert(fc.property(fc.nat(), (n) => n >= 0)));`;

test("a property that isn't awaited never passes unless it holds", async () => {
  writeFiles(course.folder, { 'labs/lab1-rpc/c-server-crash.test.ts': PROPERTIES });
  const { code, out } = await course.run(['open', 'lab1c']);
  expect(out.match(/(?<=FAIL .* > ).*/g)).toEqual([
    'false and ignored',
    'unfinished',
    'false and awaited',
  ]);
  expect(out).toMatch(/needs an await, and its property is false.\n.*c-server-crash.test.ts:5:/);
  expect([code, out]).toEqual([1, expect.stringMatching(/Tests +3 failed \| 2 passed/)]);
});
