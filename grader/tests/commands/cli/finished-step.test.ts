/** Follows a student from a finished step into the next. The tests run in order. */
import fs from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { Course } from '../../support/cli/bad-input/course.ts';

const course = new Course().shorten().useOneHost().skipTypeCheck();
const CLIENT = 'labs/lab1-rpc/client.ts';
const readReport = () => JSON.parse(course.read('.grades/lab1.json'));

beforeAll(async () => {
  await course.run(['reset', 'lab1a1', '--answer', '--yes']);
  fs.rmSync(course.path('.grades'), { recursive: true });
});

test('without saved results, progress says that grading restores them', async () => {
  const { out } = await course.run(['progress']);
  expect(out.match(/(?<=restores any progress:\s+npm run grade )\w+/g)).toEqual(['lab1']);
});

test('a finished step leads the report, and the saved report still has the failures', async () => {
  const { code, out } = await course.run(['grade', 'lab1a']);
  expect(out.split('\n').slice(2, 11)).toEqual([
    expect.stringMatching(/^✓ Step A1 passes: each call/),
    '',
    expect.stringMatching(/^Next: step A2 \(deadline\)\. In client\.ts, end /),
    `Open ${CLIENT}.`,
    '  Read first:  notes/00-start-here.md:1',
    expect.stringMatching(/^ +notes\/04-messages-and-rpc.md:1/),
    expect.stringMatching(/^ {2}Assignment: {2}labs\/lab1-rpc\/README.md:\d+$/),
    'To grade it: npm run grade lab1a2',
    'To have it graded whenever you save: npm start lab1a2',
  ]);
  expect(out).not.toContain('✗');
  expect(code).toBe(1);
  expect((await course.run(['progress'])).out).not.toContain('restores');
  const { failures, scenarios } = readReport();
  expect(failures[0]).toEqual({ scenario: '1a-no-reply', step: 'A2' });
  expect(scenarios.filter(({ verdict }) => verdict === 'not-started')).toEqual([]);
  expect(scenarios.filter(({ failure }) => failure?.story)).toEqual([]);
});

test('tidying up changes nothing, and the hints are about the step', async () => {
  course.write(CLIENT, course.read(CLIENT).replaceAll('clientId', 'myName'));
  expect((await course.run(['grade', 'lab1a'])).out).toContain('✓ Step A1 passes');
  const { out } = await course.run(['hint']);
  expect(out).toMatch(
    /^So far, step A2 passes 0 of [^]*1a-no-reply[^]*\nHint 1 of \d about step A2/,
  );
  expect(out).toMatch(/already written A2[^]*lab1a2\nHint 1/);
});

test('work on the next step gets the full report, even if its TODO stays', async () => {
  const early = "void env.sleep(3000).then(() => end(id, { status: 'unknown' }));";
  course.change(CLIENT, 'return call.promise', `${early} $&`);
  expect((await course.run(['grade', 'lab1a'])).out).toMatch(/\n\n✗ \S+ \(A2\)[^]*npm run replay/);
});

test('a reset names only the steps in the files that it changes', async () => {
  course.change('labs/lab2-mapreduce/tasks.ts', /$/, 'export const mine = 1;');
  expect((await course.run(['reset', 'lab2'])).out).toContain('on steps A1 and A2.');
  await course.run(['reset', 'lab2b1', '--answer', '--yes']);
  expect((await course.run(['reset', 'lab2c'])).out).toContain('on steps A3 and B1.');
});
