import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { findBlame } from '../../../../formats/text/blame.ts';
import { requestedBase } from '../../../../cli/args/typed-path.ts';
import {
  bundleSubmission,
  BundleError,
} from '../../../../engine/parent/bundle/bundle-submission.ts';
import { finishGrade, grade, type GradeOptions } from '../../../../engine/parent/grade.ts';
import { ROOT, solutionEntry } from '../../../../course/paths.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import { activeRules } from '../../../../engine/run/run.ts';
import { findLab, loadKit } from '../../../../labs/run-scenario.ts';
import type { GradedScenario } from '../../../../engine/parent/score/score.ts';
import { GraderFault } from '../../../../util/grader-fault.ts';
import { allowLikeNode } from '../../../../like-node/allow-like-node.ts';
import type { TaskRunner } from '../../../../engine/parent/pool/host-pool.ts';
import { openSubmission, readSubmission } from '../../../../engine/parent/submission/submission.ts';
import type { Rule } from '../../../../kit/monitor.ts';
import type { Lab } from '../../../../labs/index.ts';
import { createSharedFolder, writeFiles } from '../../../support/temp-folder.ts';
import { editFile } from '../../../../tools/edit-source.ts';

const raft = findLab('lab3');

/** A lab that depends on Lab 3 and adds nothing, so Lab 3's scenarios can run on it. */
const upper: Lab = {
  ...raft,
  id: 'lab4',
  given: [],
  lower: [raft],
  parts: raft.parts.map((part) => ({
    ...part,
    needs: { lab3: [part.challenge ? 'E3' : part.id] },
  })),
};

const ALTERNATE = 'grader/labs/lab3-raft/alternates/minimal';
const inbox = createSharedFolder('two-labs-');
const entry = path.join(inbox, 'upper/index.ts');
const lowerFile = (file: string): string => path.join(inbox, 'lab3-raft', file);

const changeBelow = (file: string, from: string, to: string): void =>
  editFile(lowerFile(file), from, to);

/** Sets up a student's Raft, complete except for the challenges, and a program that uses it. */
beforeEach(() => {
  writeFiles(inbox, { 'upper/index.ts': `export { start } from '#lab3';\n` });
  fs.rmSync(lowerFile(''), { recursive: true, force: true });
  fs.mkdirSync(lowerFile(''));
  for (const file of fs.readdirSync(path.join(ROOT, ALTERNATE))) {
    if (file === 'index.ts') continue;
    const text = fs.readFileSync(path.join(ROOT, ALTERNATE, file), 'utf8');
    fs.writeFileSync(lowerFile(file), text.replaceAll(/(\.\.\/)+labs\/lab3-raft/g, '.'));
  }
});

const gradeOne = async (only: string, options: Partial<GradeOptions> = {}) => {
  const shrinkWith = await loadKit(raft.id);
  const target = { lab: upper };
  return finishGrade(grade({ target, entry, only, seeds: 3, shrinkWith, ...options }));
};

/** Plants a bug in the upper lab: it returns a log index without calling Raft. */
function writeLyingProgram(): void {
  const lie = 'propose: () => ({ index: 9, term: 1 })';
  const start = `(env, world) => ({ ...raft(env, world), ${lie} })`;
  fs.writeFileSync(
    entry,
    `import { start as raft } from '#lab3';\nexport const start = ${start};\n`,
  );
}

/** Returns the submission's build error, or "read" if it builds. */
async function readErrors(): Promise<string> {
  const read = await readSubmission(upper, entry);
  return read instanceof BundleError ? read.message : 'read';
}

test('a submission uses the dependency in the sibling folder', async () => {
  const { rows, substitutions } = await gradeOne('3b-agreement');
  expect(rows.map(({ verdict, failure }) => failure?.text ?? verdict)).toEqual(['pass']);
  expect(substitutions).toEqual([]);
});

test("breaking a dependency's rule is blamed on that lab", async () => {
  changeBelow('follower.ts', 'free && upToDate', 'upToDate');
  const { rows } = await gradeOne('3a-one-vote', { keepsBase: true });
  const [row] = rows as [GradedScenario];
  expect(row.failure?.dependencies?.reference).toEqual({ asked: 3, passed: 3 });
  const rule = { id: row.failure?.violation?.rule, lab: 'lab3' } as Rule;
  expect(findBlame(row, [rule])?.text).toBe(
    'The bug is in your Lab 3, not in your Lab 4: it breaks a rule of Lab 3. ' +
      'Continue with: npm run grade lab3',
  );
  expect(findBlame(row, [])?.text).toMatch(
    /^This fails only on your Lab 3: all 3 seeds pass on the reference Lab 3\./,
  );
});

test("a failure that also occurs on the reference isn't blamed on the dependency", async () => {
  writeLyingProgram();
  const { rows } = await gradeOne('3b-agreement');
  const [row] = rows as [GradedScenario];
  expect(row.failure?.dependencies?.reference?.passed).toBe(0);
  const rule = { id: row.failure?.violation?.rule, lab: 'lab3' } as Rule;
  expect(findBlame(row, [rule])).toBeUndefined();
});

test("a part without dependencies isn't rerun on the reference", async () => {
  writeLyingProgram();
  const parts = upper.parts.map((part) => (part.id === 'B' ? { ...part, needs: {} } : part));
  const target = { lab: { ...upper, parts } };
  const { rows } = await gradeOne('3b-agreement', { target });
  expect(rows[0]?.failure?.violation).toBeDefined();
  expect(rows[0]?.failure?.dependencies).toBeUndefined();
});

test('parts that need an unwritten step of a dependency run on the reference', async () => {
  changeBelow(
    'follower.ts',
    'import { Cells }',
    `import { todo } from '#harness';\nimport { Cells }`,
  );
  changeBelow('follower.ts', 'this.cells.log = putAll', `todo('B1');\nthis.cells.log = putAll`);
  const text = fs.readFileSync(lowerFile('follower.ts'), 'utf8');
  const line = text.slice(0, text.indexOf(`todo('B1')`)).split('\n').length;
  const { rows, substitutions = [] } = await gradeOne('3b-agreement');
  expect(rows[0]?.verdict).toBe('pass');
  expect(substitutions).toEqual([
    `Graded on the reference Lab 3. To do: lab3b1 (follower.ts:${line}).`,
  ]);
  // Part A doesn't need step B1, so it runs on the student's Raft.
  expect((await gradeOne('3a-one-vote')).substitutions).toEqual([]);
});

test('a missing challenge function is detected without a todo', async () => {
  const { substitutions } = await gradeOne('3e-new-reader');
  expect(substitutions).toEqual(['Graded on the reference Lab 3. To do: lab3e3.']);
});

/** Runs `code` on the student's `raft` as it is created. Returns whose labs Part 4D then uses. */
async function listLabsUnderReads(code: string, runner?: TaskRunner): Promise<string[]> {
  fs.renameSync(lowerFile('raft.ts'), lowerFile('inner.ts'));
  fs.writeFileSync(
    lowerFile('raft.ts'),
    `import { createRaft as inner } from './inner.ts';
    export function createRaft(env, ...rest) {
      let raft = inner(env, ...rest);
      const read = async () => undefined;
      ${code};
      return raft;
    }`,
  );
  const kvEntry = path.join(fs.mkdtempSync(path.join(inbox, 'kv-')), 'index.ts');
  if (code.includes('setTimeout')) await allowLikeNode(kvEntry);
  const submission = await openSubmission(findLab('lab4'), kvEntry, undefined, runner);
  expect(submission.forPart('C').studentLabs).toEqual([raft]);
  return submission.forPart('D').studentLabs.map(({ id }) => id);
}

test.each([
  'env.trace("no readIndex yet")',
  'raft.stats = { readIndex: Math.max(0, 1), kinds: ["readIndex"] }',
  'raft.helper = { readIndex() {} }',
  'raft.readIndex = undefined',
  'raft.readIndex = -1',
  'for (let i = 0; i < 5; i++) env.disk.save({ stats: { readIndex: i } })',
  'setTimeout(() => require("node:events").readIndex, 1)',
])('a mention of a function does not implement it: %s', async (code) => {
  expect(await listLabsUnderReads(code)).toEqual([]);
});

test.each([
  'raft.readIndex = read',
  'Object.defineProperty(raft, "readIndex", { value: read })',
  'raft = Object.create(raft, { readIndex: { get: () => read } })',
  'raft.readIndex = () => { while (true); }',
  'raft.readIndex = () => null.index',
])('a function counts as written in any style, even if it has a bug: %s', async (code) => {
  expect(await listLabsUnderReads(code)).toEqual(['lab3']);
});

test('if the sandbox fails while trying a function, the grader reports an error', async () => {
  const runner = { jobs: 1, run: async () => ({ kind: 'broken', error: 'no host' }) as const };
  await expect(listLabsUnderReads('raft.readIndex = read', runner)).rejects.toThrow(GraderFault);
});

test('a course program uses the reference dependency by default', async () => {
  const solution = path.join(ROOT, 'grader/tests/support/odd-programs/stands-on-raft.ts');
  const mutant = 'grader/labs/lab3-raft/mutants/re-02-half-is-enough.ts';
  expect((await gradeOne('3a-first-leader', { entry: solution })).rows[0]?.verdict).toBe('pass');
  const { rows } = await gradeOne('3a-first-leader', { entry: solution, base: mutant });
  expect(rows[0]?.failure?.violation?.rule).toBe('leader-votes');
  expect(rows[0]?.failure?.replay).toContain(`--base ${mutant}`);
});

test("a dependency's rules are checked unless it is the reference", async () => {
  const lab = findLab('lab4');
  const kit = await loadKit(lab.id);
  const scenario = (await readSuite(lab)).find(({ id }) => id === '4a-first-writes')?.scenario;
  if (!scenario) throw new Error('the scenario has gone');
  const lowerRules = (studentLabs?: readonly string[]) =>
    activeRules(kit.rules, scenario, studentLabs).filter((rule) => rule.lab === 'lab3').length;
  expect(lowerRules([])).toBe(0);
  expect(lowerRules(['lab3'])).toBeGreaterThan(0);
  expect(lowerRules()).toBe(lowerRules(['lab3']));
  const base = 'grader/labs/lab3-raft/mutants/re-02-half-is-enough.ts';
  const options = { target: { lab }, entry: solutionEntry(lab), base, shrinkWith: kit } as const;
  const { rows } = await gradeOne('4a-first-writes', options);
  expect(rows[0]?.failure?.shrunkRun?.run.violation?.rule).toBe('raft/leader-votes');
});

test('a lab that is both a direct and an indirect dependency is bundled once', async () => {
  const given = { folder: raft.folder, files: [] };
  const middle = path.join(inbox, 'middle/index.ts');
  fs.mkdirSync(path.dirname(middle));
  fs.writeFileSync(middle, `import { start } from '#lab3';\nexport const middle = [start];\n`);
  fs.writeFileSync(lowerFile('index.ts'), 'export const start = { only: 1 };\n');
  fs.writeFileSync(entry, `export { start } from '#lab3';\nexport { middle } from '#lab4';\n`);
  const { code } = await bundleSubmission(entry, undefined, {
    lab3: { entry: lowerFile('index.ts'), given },
    lab4: { entry: middle, given },
  });
  expect(code.match(/only: 1/g)).toHaveLength(1);
});

test('the sandbox also applies to dependencies', async () => {
  changeBelow('logs.ts', 'export', `import '../upper/index.ts';\nexport`);
  expect(await readErrors()).toContain('A lab can only import from its own folder and #lab3.');
  changeBelow('logs.ts', `import '../upper/index.ts'`, `import(String(1))`);
  expect(await readErrors()).toMatch(/lab3-raft\/logs\.ts:\d+: import\(…\) is not allowed here/);
  changeBelow('logs.ts', `import(String(1))`, '');
  fs.writeFileSync(lowerFile('node.ts'), 'export const startWith = () => () => ({});\n');
  const read = await readSubmission(upper, entry);
  expect(read instanceof BundleError || read.program.replaced).toEqual(['../lab3-raft/node.ts']);
});

test.each([
  ['lab1', 'solution', "--base is for labs that depend on earlier labs, and lab1 doesn't."],
  ['upper', 'solutions', '--base takes solution, mine, or the index.ts of a submission for lab3'],
  ['upper', 'solution:lab1', '--base takes solution, mine, or the index.ts'],
  ['upper', 'labs/lab1-rpc/index.ts', '--base takes solution, mine, or the index.ts'],
  ['upper', 'labs/lab3-raft/rfat.ts', "--base needs a submission's index.ts. Use: --base"],
  ['upper', 'solutions/lab3-raft/x.ts', 'There is no file solutions/lab3-raft/x.ts.'],
])('on %s, --base %s is rejected with a reason', (id, base, said) => {
  expect(() => requestedBase(id === 'upper' ? upper : findLab(id), { base })).toThrow(said);
});

test.each(['solution', 'solution:lab3', 'mine', `${ALTERNATE}/index.ts`])(
  '--base %s is accepted',
  (base) => {
    expect(requestedBase(upper, { base })).toBe(base);
  },
);

test('--base takes the folder of a lab, as --entry does', () => {
  expect(requestedBase(upper, { base: 'labs/lab3-raft' })).toBe('labs/lab3-raft/index.ts');
});
