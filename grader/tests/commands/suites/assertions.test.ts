import { expect, test } from 'vitest';
import { finishGrade, grade, solutionEntry, type Grade } from '../../../engine/parent/grade.ts';
import { createReport } from '../../../practice/saved/grade-reports.ts';
import { hideScenarios } from '../../../engine/parent/score/hide-scenarios.ts';
import { loadSuite, openSuitePool } from '../../../suites/load-suite.ts';
import { LABS } from '../../../labs/index.ts';
import { writeTestSuite } from '../../support/write-test-suite.ts';

const forge = (fields: string): string =>
  `story.nemesis.forge('n2', 'n1', { kind: 'rpc', ${fields} }); await story.sleep(20)`;
const VOTE = `method: 'RequestVote',
  args: { term: 0, candidateId: 'n2', lastLogIndex: 0, lastLogTerm: 0 }`;

const CASES: readonly (readonly [body: string, outcome: RegExp])[] = [
  ['expect({ a: 1 }).toEqual({ a: expect.any(Number) }); expect(1).toBeOneOf([1])', /^pass/],
  ["await expect(Promise.reject(new Error('x'))).rejects.toThrow('x')", /^pass/],
  [
    "await story.commit('a'); expect(story.termOf('n1')).toBe(story.diskOf('n1').currentTerm)",
    /^pass/,
  ],
  [
    "await story.commit('a'.repeat(99)); expect(story.diskSize('n1', 'log')).toBeGreaterThan(99)",
    /^pass/,
  ],
  ["expect(1, 'secret').toBe(2)", /^fail secret: expected 1 to be 2.$/],
  ['expect(1).not.toBe(1)', /^fail expected 1 not to be 1.$/],
  ['expect(1).toBeOneOf([2])', /^fail/],
  ["await expect(story.commit('a')).resolves.toBe(false)", /^fail expected true to be false.$/],
  ['await expect(story.sleep(1)).rejects.toThrow()', /^fail/],
  ['expect(undefined).toBeGreaterThan(0)', /^fail .*undefined/],
  ["expect(null).toContain('a')", /^fail/],
  ['assert(story.leader())', /^fail .*Expected: true. Actual: undefined/],
  ['assert.deepEqual({ a: [1] }, { a: [2] })', /^fail .*Expected: { a: \[ 2 ] }/],
  [
    'const a = Array(99).fill(1); expect(a.with(80, 2)).toEqual(a)',
    /at \[80]: expected 1, but got 2/,
  ],
  ['const a = Array(99).fill(1); assert.deepEqual(a.with(80, 2), a)', /at \[80]: expected 1/],
  ['assert.notEqual(1, 1)', /^fail .*Expected: not 1/],
  ['await assert.rejects(story.sleep(1))', /^fail/],
  ["story.on('send', () => assert.fail('sent')); await story.sleep(999)", /^fail sent.$/],
  ["await story.until(() => assert.fail('polled'))", /^fail polled.$/],
  ["story.on('send', async () => assert.fail('sent')); await story.sleep(999)", /^fail sent.$/],
  ["story.on('send', async () => story.typo()); await story.sleep(999)", /^broken/],
  ['story.leader().length', /^broken/],
  ['expect(1).toBee(1)', /^broken/],
  ["throw Object.assign(new Error('x'), { name: 'AssertionError' })", /^broken/],
  ['await expect((async () => story.typo())()).resolves.toBe(1)', /^broken/],
  [
    "(await import('#course/solutions/lab3-raft/log.ts')).compact(" +
      '{ lastIncludedIndex: 0, lastIncludedTerm: 0, entries: [] }, 9)',
    /^broken .*AssertionError/,
  ],
  [forge(VOTE), /^broken .*needs the field "call"/],
  [`${forge("method: 'AppendEntries', call: -1, args: {}")}; assert(false)`, /^broken .*args.term/],
  [`${forge(`call: -1, ${VOTE}`)}; assert(false)`, /^fail/],
];

test("only a suite's failed assertions fail a program, and shows hides them", async () => {
  const bodies = CASES.map(([body], i) => [`case-${i}`, `story.startServers(3); ${body}`]);
  const suite = await loadSuite(writeTestSuite('lab3', Object.fromEntries(bodies)), LABS);
  const { lab, kit } = suite;
  const pool = openSuitePool(suite, 1);
  const asked = { target: { lab }, entry: solutionEntry(lab), shrinkWith: kit };
  const graded: Grade = await finishGrade(grade(asked, pool)).finally(() => pool.workers.end());
  for (const [i, [body, outcome]] of CASES.entries()) {
    const { verdict, failure } = graded.rows[i] ?? {};
    expect.soft(`${verdict} ${failure?.violation?.text ?? failure?.text}`, body).toMatch(outcome);
  }
  const show = (shows: 'everything' | 'claim' | 'nothing'): Grade =>
    hideScenarios(graded, { manifest: { shows, showsFor: {} } }, '--suites exam');
  expect(JSON.stringify(createReport(show('everything')))).toMatch(/secret.*replay.*--suites exam/);
  expect(JSON.stringify([show('claim'), show('nothing')])).not.toMatch(/secret|Actual/);
});
