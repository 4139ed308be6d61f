import fs from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import type { GradeReport } from '../../../../practice/saved/grade-reports.ts';
import { wrapText } from '../../../../formats/text/terminal-style.ts';
import { Course, collectOutput } from '../../../support/cli/bad-input/course.ts';

const FULL_DISK = 'grader/tests/commands/cli/bad-input/full-disk.mjs';

/** Hangs in part E. No other part uses this code. */
const HANGS = `import type { Net } from '#harness';

export function sealedNet(net: Net): Net {
  for (;;) void net;
}
`;

const course = new Course().shorten().shortenTimeout().skipTypeCheck();

const kept = (file: string): string => course.read(`.grades/${file}`);
const report = (): GradeReport => JSON.parse(kept('lab1.json')) as GradeReport;
const files = (folder: string): string[] =>
  fs.readdirSync(course.path(`.grades/${folder}`)).toSorted();
/** Lists the files that a write left unfinished, or that were set aside as damaged. */
const listLeftovers = (): string[] => files('').filter((name) => /\.(part|damaged)/.test(name));

/** A Node flag that simulates a full disk for paths that contain `word`. */
const withoutRoom = (word: string): string =>
  `--import=${pathToFileURL(course.path(FULL_DISK)).href}?${word}`;

/** The first paragraph that contains `word`, wrapped to 80 columns. */
const about = (out: string, word: string): string[] =>
  wrapText(out.split('\n\n').find((paragraph) => paragraph.includes(word)) ?? 'nothing', 80);

test("grading succeeds with a warning if the report can't be saved", async () => {
  course.write('.grades', 'a file of that name\n');
  const { code, out } = await course.run(['grade', '1a-first-call']);
  expect(about(out, '.grades')).toMatchInlineSnapshot(`
    [
      "The report could not be saved in .grades: a file with that name is in the way;",
      "move it. The score shown here is still correct.",
    ]
  `);
  expect(code).toBe(0);
  fs.rmSync(course.path('.grades'));
});

test('a full disk leaves the previous report intact, and no partial file', async () => {
  await course.run(['grade', '1a-first-call']);
  const before = kept('lab1.json');
  const { code, out } = await course.run(['grade', '1a-swarm'], [withoutRoom('.grades')]);
  expect(about(out, '.grades')).toMatchInlineSnapshot(`
    [
      "The report could not be saved in .grades: the disk is full; free up some space.",
      "The score shown here is still correct.",
    ]
  `);
  expect(code).toBe(0);
  expect(kept('lab1.json')).toBe(before);
  expect(listLeftovers()).toEqual([]);
  expect(files('versions/lab1')).toEqual(['passed-1']);
});

test('a damaged saved failure is reported once and renamed', async () => {
  fs.mkdirSync(course.path('.grades/failures'), { recursive: true });
  course.write('.grades/failures/1a-first-call.json', '{');
  const [first, second] = [
    await course.run(['grade', '1a-first-call']),
    await course.run(['grade', '1a-first-call']),
  ];
  expect(first.out).toContain('1a-first-call.json is not a saved failure');
  expect(second.out).not.toContain('1a-first-call.json');
  expect(files('failures')).toEqual(['1a-first-call.json.damaged']);
  fs.rmSync(course.path('.grades/failures'), { recursive: true });
});

test("a failure to write the host bundle isn't blamed on the student", async () => {
  // A random edit forces a cache miss for the host bundle, even if this test has run before.
  const interval = `CHECK_INTERVAL_MS = ${50 + Math.random()}`;
  course.change('grader/engine/host/sandbox/watchdog.ts', 'CHECK_INTERVAL_MS = 50', interval);
  const { code, out } = await course.run(['grade', 'lab1a'], [withoutRoom('.cache')]);
  expect(about(out, '! 1a-first-call')).toMatchInlineSnapshot(`
    [
      "! 1a-first-call (A1): not graded the same happens in 7 more scenarios cannot",
      "build the hosts in node_modules/.cache: the disk is full; free up some space",
    ]
  `);
  expect(about(out, 'fault')).toMatchInlineSnapshot(`
    [
      "Not graded: 8 scenarios could not be run on this machine. That is not your",
      "fault: grade again.",
    ]
  `);
  expect(code).toBe(2);
});

test('an unexpected error is saved for a bug report, and exits with 2', async () => {
  const file = 'grader/cli/commands/grade/exit-code.ts';
  const before = course.read(file);
  course.write(file, `throw new Error('not today');\n${before}`);
  const { code, out } = await course.run(['grade', 'lab1a']);
  course.write(file, before);
  expect(wrapText(out, 80)).toMatchInlineSnapshot(`
    [
      "Internal grader error: Error: not today This is not your fault. Please report it",
      "and attach .grades/grader-error.txt.",
    ]
  `);
  expect(code).toBe(2);
  expect(kept('grader-error.txt')).toMatch(/^Error: not today\n +at /);
  fs.rmSync(course.path('.grades/grader-error.txt'));
});

test("part scores are saved, and the journal has only the student's entries", async () => {
  fs.rmSync(course.path('.grades'), { recursive: true, force: true });
  course.change('labs/lab1-rpc/client.ts', 'return { ...args };', 'return args;');
  await course.run(['grade', 'lab1a']);
  const { score } = report();
  expect(score).toBeGreaterThan(0);
  expect(score).toBeLessThan(25);
  expect(kept('scores.txt')).toBe(`lab1A ${score}\n`);
  course.change('labs/lab1-rpc/client.ts', 'return args;', 'return { ...args };');
  const { out } = await course.run(['grade', '1a-reused-arguments']);
  expect(out).toContain('Fixed since the last grade: 1a-reused-arguments');
  expect(out.trimEnd().split('\n').at(-1)).toMatch(/^RPC: /);
  expect(fs.existsSync(course.path('labs/journal.md'))).toBe(false);
  await course.run(['journal', 'It', 'kept the caller’s object.']);
  await course.run(['journal', 'Copy what you keep.']);
  const day = /\d{4}-\d\d-\d\d/g;
  const { out: journal } = await course.run(['journal']);
  expect(journal.trim().replaceAll(day, 'DAY').split('\n\n')).toEqual([
    'DAY: It kept the caller’s object.',
    'DAY: Copy what you keep.',
  ]);
  fs.rmSync(course.path('.grades'), { recursive: true });
});

/** Windows has no process groups to signal. */
const isWindows = process.platform === 'win32';

test.skipIf(isWindows)('Ctrl-C saves the results so far, and says so', async () => {
  fs.rmSync(course.path('.grades'), { recursive: true, force: true });
  course.write('labs/lab1-rpc/sealed-net.ts', HANGS);
  // One host hangs in part E until it is interrupted, while the other grades the rest.
  course.change(
    'grader/engine/protocol/limits.ts',
    'HANG_TIMEOUT_MS = 2000',
    'HANG_TIMEOUT_MS = 600_000',
  );
  course.change(
    'grader/labs/lab1-rpc/lab.ts',
    "['1e-forger', '1e-replayer', '1e-swarm', '1e-thrift']",
    "['1e-thrift']",
  );
  const rewrites = "tty && !env['CI'] && env['TERM'] !== 'dumb'";
  course.change('grader/formats/text/terminal-style.ts', rewrites, 'true');
  const child = course.start(['grade', 'lab1', '--jobs', '2']);
  let output = '';
  child.stdout?.on('data', (data: Buffer) => {
    const before = output;
    output += data.toString();
    const row = '1d-storm    ';
    const now = output.includes(row) && !before.includes(row);
    if (now) process.kill(-(child.pid as number), 'SIGINT');
  });
  const { code, out } = await collectOutput(child);
  expect(about(out, 'Stopped')).toMatchInlineSnapshot(`
    [
      "Stopped after 31 of 32 scenarios; the rest weren't graded. The report is in",
      ".grades/lab1.json.",
    ]
  `);
  expect(code).toBe(130);
  const { stopped, scenarios } = report();
  expect(stopped).toBe(true);
  expect(scenarios.map(({ id }) => id)).toContain('1d-storm');
  expect(scenarios.map(({ verdict }) => verdict)).not.toContain('hung');
  for (const name of ['failures', 'scenarios.txt', 'stamps.txt', 'steps.txt', 'versions'])
    expect(files('')).not.toContain(name);
  expect(listLeftovers()).toEqual([]);
  course.change(
    'grader/formats/text/terminal-style.ts',
    'canRewriteLine: true',
    'canRewriteLine: false',
  );
  course.change(
    'grader/engine/protocol/limits.ts',
    'HANG_TIMEOUT_MS = 600_000',
    'HANG_TIMEOUT_MS = 2000',
  );
});

// Reuses the previous test's program.
test.skipIf(isWindows)("an infinite loop doesn't affect other scenarios", async () => {
  const { code, out } = await course.run(['grade', 'lab1']);
  const { score, scenarios } = report();
  expect(scenarios.filter(({ verdict }) => verdict === 'hung').map(({ id }) => id)).toEqual([
    '1e-thrift',
  ]);
  expect(score, out).toBe(100);
  expect(code).toBe(0);
});

test('two concurrent grading runs both finish, and keep the best score', async () => {
  course.write('labs/lab1-rpc/sealed-net.ts', 'export const sealedNet = 1;\n');
  const both = await Promise.all([
    course.run(['grade', 'lab1', '--jobs', '1']),
    course.run(['grade', 'lab1', '--jobs', '1']),
  ]);
  for (const { out } of both)
    expect(out).toContain('RPC: 0/100 +0/6 extra  (your best so far: 100)');
  expect(both.map(({ code }) => code)).toEqual([1, 1]);
  expect(report().score).toBe(0);
  expect(listLeftovers()).toEqual([]);
  const failed = report().scenarios.filter(({ failure }) => failure?.rule !== undefined);
  const capsules = failed.map(({ id }) => `${id}.json`).toSorted();
  expect(files('failures')).toEqual(capsules);
  expect(capsules.length).toBeGreaterThan(0);
});
