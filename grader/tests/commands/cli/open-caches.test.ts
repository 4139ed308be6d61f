/** The caches behind open tests and the second look must save work, but never hide an edit. */
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { ROOT } from '../../../course/paths.ts';
import { Course } from '../../support/cli/bad-input/course.ts';

const course = new Course().shorten().skipTypeCheck().useOneHost();
fs.copyFileSync(path.join(ROOT, 'vitest.config.ts'), course.path('vitest.config.ts'));

afterEach(() => void vi.unstubAllEnvs());

const CLIENT = 'labs/lab1-rpc/client.ts';

/** A student's test. It replaces Part B's open tests, so that no scenario has to run. */
const OWN_TEST = `import * as harness from '#harness';
import { findLab } from '#kit';
import { expect, test, vi } from 'vitest';
test('spies', () => {
  vi.spyOn(harness, 'mac').mockReturnValue('fake');
  expect(harness.mac('key', 'text')).toBe('fake');
});
test('throws', () => findLab('lab0'));
test('stack', () => {
  try { findLab('lab0'); } catch (error) { console.log(error.stack.split('\\n')[1]); }
});
`;

const listKitBundles = (): string[] =>
  fs
    .readdirSync(course.path('node_modules/.cache/partial-failure'))
    .filter((name) => name.startsWith('kit-'));

test('open tests load the kit from a bundle that only a course edit replaces', async () => {
  course.write('labs/lab1-rpc/b-server.test.ts', OWN_TEST);
  const { code, out } = await course.run(['open', 'lab1b']);
  expect(code).toBe(1);
  expect(out).toMatch(/Tests +1 failed \| 2 passed/);
  expect(out).toMatch(/at findLab .*\.cache.partial-failure.kit-/);
  expect(out).toMatch(/❯ findLab grader\/labs\/run-scenario\.ts:\d+/);
  expect(out).toContain('❯ labs/lab1-rpc/b-server.test.ts:8:');

  // Many editors save by renaming, which changes the lab's folder too.
  const bundles = listKitBundles();
  course.write(`${CLIENT}.new`, course.read(CLIENT));
  fs.renameSync(course.path(`${CLIENT}.new`), course.path(CLIENT));
  await course.run(['open', 'lab1b']);
  expect(listKitBundles()).toEqual(bundles);

  course.change('grader/labs/run-scenario.ts', 'there is no lab ${id}', 'EDITED ${id}');
  expect((await course.run(['open', 'lab1b'])).out).toContain('EDITED lab0');
});

/** Makes a command print each process that it starts. */
const SHOW_PROCESSES = `--import=data:text/javascript,${encodeURIComponent(`
  import { subscribe } from 'node:diagnostics_channel';
  subscribe('child_process', ({ process: child }) =>
    process.nextTick(() => console.log('STARTS', child.spawnargs.join(' '))));
`)}`;
const RUNS_CODE = /^STARTS .*(host|vitest)\.mjs/m;

test("a second look's findings come from the cache until their code changes", async () => {
  vi.stubEnv('SECOND_LOOK', '');
  // Only an unscored scenario can notice that this client never retries.
  const manifest = 'grader/labs/lab1-rpc/lab.ts';
  const lists = "scenarios: ['1a-first-call'], unscored: ['1a-lost-datagrams'],";
  course.change(manifest, /scenarios: \[\s*'1a-first-call'[^\]]*\],/, lists);
  const right = course.read(CLIENT);
  course.change(CLIENT, 'this.mayAskAgain(call);', 'attempt === 0;');
  const writeOpenTest = (value: number): void =>
    course.write(
      'labs/lab1-rpc/a-client.test.ts',
      `import { expect, test } from 'vitest'; test('mine', async () => expect(${value}).toBe(0));`,
    );
  const look = async (): Promise<string> =>
    (await course.run(['grade', 'lab1a'], [SHOW_PROCESSES])).out;
  const findings = (out: string): string =>
    out.replaceAll(/^STARTS .*\n/gm, '').split('your grade is saved.')[1] ?? '';

  writeOpenTest(1);
  const first = await look();
  expect(first).toMatch(RUNS_CODE);
  expect(findings(first)).toMatch(/expected 1 to be[^]*found\/1a-lost-datagrams\.json/);
  const second = await look();
  expect(second).not.toMatch(RUNS_CODE);
  expect(findings(second)).toBe(findings(first));
  expect((await course.run(['grade', '1a-lost-datagrams'])).out).toMatch(
    /npm run replay 1a-lost-datagrams -- --seed \d+\n$/,
  );

  writeOpenTest(2);
  expect(await look()).toContain('expected 2 to be');
  course.write(CLIENT, right);
  expect(findings(await look())).toMatch(/Your points stand: open tests give none\.\n$/);
  expect(fs.readdirSync(course.path('.grades/found'))).toEqual([]);
});
