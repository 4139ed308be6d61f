import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { expect, test } from 'vitest';
import { findLab } from '../../../labs/run-scenario.ts';
import { writeStandaloneSuite } from '../../../suites/write-suite.ts';
import { collectOutput, Course } from '../../support/cli/bad-input/course.ts';
import { until } from '../../support/until.ts';

const CLIENT = 'labs/lab1-rpc/client.ts';

const course = new Course().shorten().skipTypeCheck();

/** Resolves with the output from now on, as soon as it contains `words`. */
function readUntil({ stdout }: ChildProcess, words: string): Promise<string> {
  let out = '';
  stdout?.on('data', (data: Buffer) => (out += data.toString()));
  return until(() => out.includes(words) && out);
}

/** Resolves when the process group is empty. Killed processes take a moment to exit. */
async function waitForEnd(group: number): Promise<void> {
  // Signal 0 only checks that the group exists.
  await expect(until(() => !process.kill(-group, 0))).rejects.toMatchObject({ code: 'ESRCH' });
}

// Windows has no process groups.
const isWindows = process.platform === 'win32';

test.skipIf(isWindows)(
  'each save is graded; a syntax error is one line; q leaves no process behind',
  async () => {
    const watching = course.start(['grade', '1a-first-call', '--watch']);
    const group = watching.pid ?? 0;
    await readUntil(watching, 'RPC: 3/3');
    const good = course.read(CLIENT);

    const unreadable = readUntil(watching, "Can't load your code yet");
    course.write(CLIENT, `${good}\nconst half = (`);
    expect(await unreadable).not.toContain('RPC:');

    const fixed = readUntil(watching, 'RPC: 3/3');
    course.write(CLIENT, good);
    await fixed;

    const again = readUntil(watching, 'RPC: 3/3');
    watching.stdin?.write('r');
    await again;

    // Keyboard shortcuts are disabled while a journal entry is being typed.
    const written = readUntil(watching, 'Saved to labs/journal.md.');
    watching.stdin?.write('wquite forgot\u001B[D a copp\by\n');
    await written;
    expect(course.read('labs/journal.md')).toMatch(/^[\d-]+: quite forgot a copy$/m);

    watching.stdin?.write('q');
    const [code] = (await once(watching, 'close')) as [number];
    expect(code).toBe(0);
    await waitForEnd(group);
  },
);

test('when the watched step passes, an earlier one is checked again', async () => {
  const good = course.read(CLIENT);
  const first = course.start(['grade', 'lab1a3', '--jobs', '1']);
  first.stdout?.resume();
  await once(first, 'close');
  const readProgress = (): Promise<string> => readUntil(course.start(['progress']), 'Estimated');
  expect(await readProgress()).not.toContain('since your last edit');
  course.change(CLIENT, 'return { ...args };', 'return args;');
  expect(await readProgress()).toContain('Not graded since your last edit: part A.');

  const watching = course.start(['grade', 'lab1b1', '--watch', '--jobs', '1']);
  const out = await readUntil(watching, 'but an earlier step fails.');
  const fixed = readUntil(watching, 'checked again, and passed.');
  course.write(CLIENT, good);
  await fixed;
  watching.stdin?.write('q');
  await once(watching, 'close');
  expect(out).toMatch(/✗ .*1a-reused-arguments/);
  expect(await readProgress()).not.toContain('since your last edit');
});

test("after a part's last step, the recheck ends the part", async () => {
  await course.run(['grade', 'lab1c1+lab1c2', '--jobs', '1']);
  course.change(CLIENT, /$/, '// An edit for the last step.\n');
  const watching = course.start(['grade', 'lab1c3', '--watch', '--jobs', '1']);
  const out = await readUntil(watching, 'Next: step');
  watching.stdin?.write('q');
  await once(watching, 'close');
  expect(out).toMatch(/checked again, and passed.\nPart C is complete.\n.*1\.4/);
});

test("watch mode runs a suite's scenarios without revealing hidden ones", async () => {
  writeStandaloneSuite(findLab('lab1'), course.path('suite'));
  course.change('suite/lab.ts', /shows: '\w+'/, "shows: 'nothing'");
  const watching = course.start(['grade', 'lab1', '--suites', 'suite', '--watch']);
  const out = await readUntil(watching, 'RPC: ');
  watching.stdin?.write('q');
  await once(watching, 'close');
  expect(out).toContain('1 scenario is hidden but still scored.');
  expect(out).toMatch(/RPC: ([1-9]\d*)\/\1/);
});

test.skipIf(isWindows)('Ctrl-C during the second look preserves the exit code', async () => {
  course.change(
    'grader/practice/debug/second-look.ts',
    'MIN_SEARCH_MS = 2000',
    'MIN_SEARCH_MS = 600_000',
  );
  course.change(
    'grader/cli/commands/grade/grade-request.ts',
    'allowsSecondLook(flags, isOwnCode)',
    'true',
  );
  course.change(CLIENT, /$/, '// Other code turns the part green again.\n');
  const grading = course.start(['grade', 'lab1a', '--jobs', '1']);
  grading.stderr?.on('data', (data: Buffer) => {
    if (data.includes('A second look at part A')) process.kill(-(grading.pid ?? 0), 'SIGINT');
  });
  const { code, out } = await collectOutput(grading);
  expect(out).toMatch(/RPC: 25\/25\n[^]*A second look at part A/);
  expect(code).toBe(0);
  expect(course.read('.grades/scores.txt')).toContain('lab1A 25');
  await waitForEnd(grading.pid ?? 0);
});
