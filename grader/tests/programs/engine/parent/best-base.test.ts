/** A part gets its best score on the student's own earlier labs or on the reference. */
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { buildProgramAfter } from '../../../../programs/answers/answers.ts';
import { finishGrade, grade, openLabPool } from '../../../../engine/parent/grade.ts';
import { describeSubstitutions } from '../../../../engine/parent/score/describe-substitutions.ts';
import { createReport } from '../../../../practice/saved/grade-reports.ts';
import { hideScenarios } from '../../../../engine/parent/score/hide-scenarios.ts';
import { listTests } from '../../../../formats/results.ts';
import { findBlame } from '../../../../formats/text/blame.ts';
import { findLab, loadKit } from '../../../../labs/run-scenario.ts';
import { writeProgram } from '../../../../tools/answers/program-folders.ts';
import { editSources } from '../../../../tools/edit-source.ts';
import { readExtensibleProgram } from '../../../support/extensible-program.ts';
import { createTestFolder } from '../../../support/temp-folder.ts';
import { runSecondLook } from '../../../../practice/debug/run-second-look.ts';

const pools = {
  lab4: await openLabPool(findLab('lab4'), 1),
  lab5: await openLabPool(findLab('lab5'), 1),
};
afterAll(() => Object.values(pools).forEach(({ workers }) => workers.end()));

const answer = (lab: string, step: string) =>
  Object.fromEntries(buildProgramAfter(findLab(lab), step));

/** Writes a submission, and returns the options that grade the last of its labs. */
function submit(labs) {
  // An outer folder that is named after a lab must not make every file a part of that lab.
  const top = path.join(createTestFolder('best-base-'), 'lab3-raft');
  for (const [id, files] of Object.entries(labs))
    writeProgram(findLab(id), path.join(top, findLab(id).folder), new Map(Object.entries(files)));
  const lab = findLab(Object.keys(labs).at(-1));
  return { target: { lab }, entry: path.join(top, lab.folder, 'index.ts') };
}

const gradeWith = (options) => finishGrade(grade(options, pools[options.target.lab.id]));

const SCENARIOS = {
  lab4: ['4a-asked-follower', '4a-another-in-its-place', '4a-nobody-waits', '4c-short-log'],
  lab5: ['5a-old-map', '5b-first-move', '5b-deposed'],
};
const BASES = {
  lab4: [undefined, 'solution'],
  lab5: [undefined, 'solution:lab3', 'solution:lab4', 'solution'],
};

const SHARDS = answer('lab5', 'C2');
const store = readExtensibleProgram;
const shards = (...edits) => ({ ...store(...edits), lab5: SHARDS });

// The last column has each part's winner.
test.each([
  ['a correct store', store(), ['own', 'own']],
  ['an extended store on a slow Raft', store('a leader hint', 'slow catch-up'), ['own', 'own']],
  ['a store on a buggy Raft', store('needless truncation'), ['solution', 'own']],
  ['a store on a Raft that throws', store('an exception in Raft'), ['solution', 'solution']],
  ['a buggy store', store('a lost snapshot'), ['own', 'own']],
  [
    'an extended store on a buggy Raft',
    store("the snapshot's index", 'needless truncation'),
    ['solution', 'own'],
  ],
  ['shards on correct labs', shards(), ['own', 'own']],
  ['shards on a buggy Raft', shards('an exception in Raft'), ['solution:lab3', 'solution:lab3']],
  ['shards on a buggy store', shards('a lost snapshot'), ['own', 'solution:lab4']],
  [
    'shards on two buggy labs, with an extension',
    shards('a leader hint', 'a lost snapshot', 'an exception in Raft'),
    ['solution:lab3', 'solution'],
  ],
])('%s: each part gets the best of its scores on the separate bases', async (_, labs, winners) => {
  const submitted = submit(labs);
  const { id } = submitted.target.lab;
  const options = { ...submitted, only: SCENARIOS[id], seeds: 2 };
  const separate = [];
  for (const base of BASES[id])
    separate.push(await gradeWith({ ...options, base, keepsBase: true }));

  const { parts } = await gradeWith(options);
  for (const [i, { score, rows }] of parts.entries()) {
    const scores = separate.map((graded) => graded.parts[i].score);
    const best = scores.indexOf(Math.max(...scores));
    expect([score, rows[0].base]).toEqual([scores[best], BASES[id][best]]);
    const listRuns = (graded) => graded.map(({ verdict, digests }) => [verdict, digests]);
    expect(listRuns(rows)).toEqual(listRuns(separate[best].parts[i].rows));
  }
  expect(parts.map(({ rows }) => rows[0].base ?? 'own')).toEqual(winners);
});

const ONE = { only: '4a-another-in-its-place', shrinkWith: await loadKit('lab4') };

test('the report gives the failure on the own Raft, unless a suite hides it', async () => {
  const graded = await gradeWith({ ...submit(store('needless truncation')), ...ONE });
  const [said] = createReport(graded).substitutions;
  expect(said).toMatch(/^Part A scores more on the reference Lab 3 than on yours/);
  expect(said).toMatch(/4a-another-in-its-place, which breaks raft\/.* That is a rule of Lab 3/);
  expect(said).toMatch(/To replay it: npm run replay 4a-another-in-its-place -- .*--entry \S+$/);

  const hide = (shows) =>
    JSON.stringify(
      describeSubstitutions(hideScenarios(graded, { manifest: { shows, showsFor: {} } })),
    );
  expect(hide('claim')).toContain('4a-another-in-its-place');
  expect(hide('claim')).not.toMatch(/raft\/|rule|replay/);
  expect(hide('nothing')).toMatch(/^\["Part A [^.]*\."\]$/);
});

test("an exception in Raft is a place to start, but doesn't clear the store", async () => {
  const graded = await gradeWith({ ...submit(store('an exception in Raft')), ...ONE });
  expect(describeSubstitutions(graded)[0]).toMatch(
    /raft\.ts:\d+.*Not ready\. The line that threw is in your Lab 3\. Start there\./,
  );
});

const WRITES = { ...ONE, only: '4a-first-writes' };
const blame = ({ rows }) => findBlame(rows[0], ONE.shrinkWith.rules.rules);

test.each([
  ['no commits', 'a typo in apply', /an exception at \S+lab4-kv\/replica\.ts:\d+\./],
  ['an exception in Raft', 'a typo in apply', /an exception at \S+lab4-kv\/replica\.ts:\d+\./],
  ['an endless loop in Raft', 'a typo in apply', /an exception at \S+lab4-kv\/replica\.ts/],
  ['no commits', 'an endless loop in apply', /it hangs at \S+lab4-kv\/replica\.ts:\d+\./],
])('a Raft with %s does not hide %s', async (raftBug, storeBug, summary) => {
  const graded = await gradeWith({ ...submit(store(raftBug, storeBug)), ...WRITES });
  expect(graded.rows).toMatchObject([{ score: 0 }]);
  expect(graded.rows[0].base).toBeUndefined();
  expect(blame(graded).text).toMatch(/^Your Lab 4 also fails this scenario on the reference Lab 3/);
  expect(blame(graded).text).toMatch(summary);
  expect(blame(graded).command).toMatch(
    /^npm run grade 4a-first-writes -- --entry \S+ --base solution$/,
  );
  expect(listTests(createReport(graded))[0].message).toMatch(summary);
});

test('the same failure on both bases gets no remark', async () => {
  const graded = await gradeWith({ ...submit(store('a typo in apply')), ...WRITES });
  expect(graded.rows[0].failure.dependencies.reference).toMatchObject({ rule: 'no-throw' });
  expect(blame(graded)).toBeUndefined();
});

test("a store that fails on the reference isn't cleared by a violated rule of Raft", async () => {
  const labs = store('needless truncation', 'no giving up');
  const graded = await gradeWith({ ...submit(labs), ...ONE, only: '4a-nobody-waits' });
  expect(graded.rows[0].failure.violation.rule).toMatch(/^raft\//);
  expect(blame(graded)).toMatchObject({ text: expect.stringMatching(/also fails this scenario/) });

  // A replay has no run on the reference to compare with.
  const { onReference: _, ...failure } = graded.rows[0].failure;
  const replayed = { failure: { ...failure, dependencies: { lab: 'lab4', lower: ['lab3'] } } };
  expect(blame({ rows: [replayed] }).text).toMatch(/^This run breaks a rule of Lab 3, so look/);
});

test("the reference's failure reveals no salt, folder or hidden scenario", async () => {
  const labs = store('no commits', 'a typo in apply');
  const graded = await gradeWith({ ...submit(labs), ...WRITES, salt: 'pepper' });
  const hide = (shows, flag) => hideScenarios(graded, { manifest: { shows, showsFor: {} } }, flag);
  const readCommand = (shown) => shown.rows[0].failure.onReference.command;

  expect(blame(graded).command).toMatch(/-- --seed 1 --seed-key \S+ --base solution$/);
  expect(JSON.stringify(createReport(graded))).not.toContain('pepper');
  expect(readCommand(hide('everything', '--suites mine'))).toMatch(/solution --suites mine$/);
  expect(readCommand(hide('everything'))).toBeUndefined();
  expect(JSON.stringify(hide('claim'))).not.toContain('also fails this scenario');
});

test("a Raft that doesn't build is replaced, but an error in the store stays one", async () => {
  const labs = store('a syntax error in Raft');
  const graded = await gradeWith({ ...submit(labs), ...ONE });
  expect(graded.rows).toMatchObject([{ verdict: 'pass', base: 'solution' }]);
  expect(describeSubstitutions(graded)).toEqual([
    expect.stringMatching(/^Your program doesn't build with your Lab 3.*lab3-raft\/raft\.ts:5/),
  ]);
  const lab4 = editSources(labs.lab4, 'let trimmedAt = 0', 'let trimmedAt =');
  expect((await gradeWith({ ...submit({ ...labs, lab4 }), ...ONE })).buildErrors).toHaveLength(2);
});

test('a store that never snapshots gets no extra seeds', async () => {
  const labs = store();
  const lab4 = editSources(labs.lab4, 'index - trimmedAt >= MAX_LOG / 2', 'index < 0');
  const options = { ...submit({ ...labs, lab4 }), only: '4c-restart', base: 'solution' };
  expect((await gradeWith(options)).rows).toMatchObject([{ score: 0, seeds: { ran: 8 } }]);
});

test('--base FILE uses only that Raft', async () => {
  const submitted = submit(store('needless truncation'));
  const base = path.join(submitted.entry, '../../lab3-raft/index.ts');
  const { rows, fallbacks } = await gradeWith({ ...submitted, ...ONE, base });
  expect([rows[0].verdict, fallbacks]).toEqual(['fail', undefined]);
  expect(rows[0].failure.dependencies.reference).toEqual({ asked: 8, passed: 8 });
});

test('the second look also tries the reference', async () => {
  const options = { ...submit(store('a leader hint')), shrinkWith: ONE.shrinkWith };
  const pool = {
    ...pools.lab4,
    suite: pools.lab4.suite.filter(({ id }) => id === SCENARIOS.lab4[0]),
  };
  const look = await runSecondLook({ parts: ['A'], ms: 0 }, options, pool);
  expect(look).toMatchObject({ isOnReference: true, find: { rows: [{ base: 'solution' }] } });
  expect(look.find.rows[0].failure.replay).toMatch(/--base solution$/);
});

test('the second look stays on the base that won', async () => {
  const options = { ...submit(store('an exception in Raft')), shrinkWith: ONE.shrinkWith };
  const plan = { parts: ['A'], ms: 0, bases: { A: 'solution' } };
  const { find, runs } = await runSecondLook(plan, options, pools.lab4);
  expect([find, runs > 0]).toEqual([undefined, true]);
});
