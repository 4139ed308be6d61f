import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { finishGrade, grade } from '../../../engine/parent/grade.ts';
import { HostPool, type TaskRunner } from '../../../engine/parent/pool/host-pool.ts';
import type { ScenarioResult } from '../../../engine/protocol/messages.ts';
import { checkSuite, loadSuiteMutants } from '../../../suites/check-suite.ts';
import { loadSuite, openSuitePool } from '../../../suites/load-suite.ts';
import { findNondeterministic } from '../../../suites/find-mistakes.ts';
import { scanForInputs } from '../../../suites/outside-inputs.ts';
import { SuiteAuditor } from '../../../suites/suite-auditor.ts';
import { GraderFault } from '../../../util/grader-fault.ts';
import { LABS } from '../../../labs/index.ts';
import { writeTestSuite } from '../../support/write-test-suite.ts';

const START =
  `const { check, state } = await import('../helper.ts'); story.addGivenBank(); ` +
  "story.addClients(['c1']); await check(story);";
const HELPER = `import { ok as verify } from 'node:assert';
  export const state = { runs: 0, isUsed: false };
  const read = async (story) => verify(await story.balance('c1'));
  export async function check(story) { await read(story); }`;
const MUTANT = `import { RpcClient } from '#course/solutions/lab1-rpc/client.ts';
  import { startWithClient } from '#course/grader/labs/lab1-rpc/mutants/shared/start-with.ts';
  export const declaration = { killers: ['unmet'] };
  export const start = startWithClient(class extends RpcClient {
    shouldRetry(call) { return call.tries < 1; } });`;
/**
 * Scenario code that drops the first request. The solution's call still returns a value, but the
 * mutant's call doesn't.
 */
const LOSE = "story.nemesis.drop({ from: 'c1', times: 1 }); const r = await story.balance('c1');";

function load(bodies: Record<string, string>, manifest = {}) {
  // Use step A1. In later steps, a rule would catch the mutant before any assertion fails.
  const whole = Object.entries(bodies).map(([id, body]) => [
    id,
    `${START + body} }, steps: ['A1'], end() {`,
  ]);
  const files = {
    'helper.ts': HELPER,
    'loaded.ts': 'export const amount = process.pid;',
    'mutants/one-try.ts': MUTANT,
  };
  return loadSuite(
    writeTestSuite(
      'lab1',
      Object.fromEntries(whole),
      { parts: { A: Object.keys(bodies) }, ...manifest },
      files,
    ),
    LABS,
  );
}

test('the quick check finds rare and slow nondeterminism, but not a harmless clock', async () => {
  const unstable = {
    rare: 'if (Math.random() < 1e-4) await check(story);',
    year: "await story.deposit('c1', new Date().getFullYear());",
    day: "await story.deposit('c1', Temporal.Now.plainDateISO().day);",
    counter: 'if (++state.runs % 20 === 0) await check(story);',
    flag: 'assert(!state.isUsed); state.isUsed = true;',
    loaded: "await story.deposit('c1', (await import('../loaded.ts')).amount);",
  };
  const harmless = 'const t = Date.now(); assert(Math.abs(Date.now() - t) < 1e9);';
  const duration = "await story.sleep(Temporal.Duration.from('PT1S').total('milliseconds'));";
  const suite = await load({ ...unstable, harmless, duration });
  const problems = await findNondeterministic(suite, suite.entries);
  expect([...problems.keys()]).toEqual(Object.keys(unstable));
  expect(problems.get('rare')).toMatch(/^scenarios\/rare.ts:5: /);
  expect(problems.get('day')).toMatch(/^scenarios\/day.ts:5: .* reads .* the real clock/);
});

test('the quick check finds state that other scenarios or seeds leave behind', async () => {
  const suite = await load({
    writer: 'state.isUsed = true;',
    reader: 'assert(!state.isUsed);',
    cached: "await story.deposit('c1', (state.first ??= Math.ceil(story.dice.between(1, 99))));",
  });
  const problems = await findNondeterministic(suite, suite.entries.slice(1), { seeds: 2 });
  expect([...problems.values()]).toEqual(Array(2).fill(expect.stringContaining('ran before it')));
});

test('state in a branch that the reference never reaches withholds the grade', async () => {
  const suite = await load({
    writer: `${LOSE} if (!r.value) state.isUsed = true;`,
    reader: 'assert(!state.isUsed);',
  });
  const pool = openSuitePool(suite, 1);
  onTestFinished(() => pool.workers.end());
  await loadSuiteMutants(suite);
  const entry = path.join(suite.folder, 'mutants/one-try.ts');
  const { rows } = await finishGrade(grade({ target: { lab: suite.lab }, entry, seeds: 1 }, pool));
  expect(rows.map(({ verdict }) => verdict)).toEqual(['pass', 'broken']);
});

test("an audit whose host fails doesn't pass", async () => {
  const failure = { kind: 'broken', error: 'no room', interruptedBy: 'host' } as const;
  const source = { createHost: async () => failure };
  const auditor = new SuiteAuditor(await load({ one: '' }), () => new HostPool(source, 1));
  await expect(auditor.findNondeterminism('one', [{ number: 1, seed: 'a' }])).rejects.toThrow(
    GraderFault,
  );
});

/** Grades the mutant, which is reported as nondeterministic in the scenario `accused`. */
async function gradeMutant(bodies: Record<string, string>) {
  const suite = await load(bodies, { seeds: { story: 4 } });
  const pool = openSuitePool(suite, 1);
  onTestFinished(() => pool.workers.end());
  // Fake the nondeterminism in the result, because a sandboxed program has no reliable way to
  // behave differently between runs.
  const run: TaskRunner['run'] = async (program, task) => {
    const outcome = await pool.workers.run(program, task);
    const { scenario, failures } = (outcome as { result: ScenarioResult }).result;
    for (const failure of scenario === 'accused' ? failures : [])
      failure.nondeterministic = { first: 'a', second: 'b' };
    return outcome;
  };
  const options = {
    target: { lab: suite.lab },
    entry: path.join(suite.folder, 'mutants/one-try.ts'),
  };
  await loadSuiteMutants(suite);
  const { rows } = await finishGrade(grade(options, { ...pool, runner: { jobs: 1, run } }));
  return rows.map(({ verdict, failure }) => (failure?.isSuiteError ? `suite ${verdict}` : verdict));
}

test("a suite's state withholds the grade, and a program's nondeterminism doesn't", async () => {
  const verdicts = await gradeMutant({
    flag: 'assert(!state.isUsed); state.isUsed = true;',
    branch: `${LOSE} if (!r.value) await story.deposit('c1', ++state.runs); assert(r.value);`,
    accused: `${LOSE} assert(r.value);`,
  });
  expect(verdicts).toEqual(['suite broken', 'suite broken', 'nondeterministic']);
});

test('if a suite has an unseeded input, only results that repeat count', async () => {
  const verdicts = await gradeMutant({
    year: `assert(new Date().getFullYear() > ${new Date().getFullYear()});`,
    lucky: `${LOSE} assert(r.value || new Date().getFullYear() === ${new Date().getFullYear()});`,
    accused: `${LOSE} assert(r.value, String(performance.now()));`,
    fair: `${LOSE} assert(r.value, String(Date.now()));`,
    harmless: 'assert(Date.now() > 0);',
  });
  expect(verdicts).toEqual(['suite broken', 'suite broken', 'suite broken', 'fail', 'pass']);
});

test("a property that isn't awaited never passes unless it holds", async () => {
  const start = "const fc = await import('fast-check'); const options = { seed: 1 };";
  const verdicts = await gradeMutant({
    wrong: `${start} fc.assert(fc.property(fc.nat(), (n) => n < 0), options);`,
    unfinished: `${start} fc.assert(fc.asyncProperty(fc.nat(), () => story.sleep(1e6)), options);`,
    right: `${start} fc.assert(fc.property(fc.nat(), (n) => n >= 0), options);`,
    awaited: `${start} await fc.assert(fc.asyncProperty(fc.nat(), () => story.sleep(1)), options);`,
  });
  expect(verdicts).toEqual(['broken', 'broken', 'pass', 'pass']);
});

test('a variable named process is no outside input', () => {
  const source = 'for (const process of all) { const first = process[0]; use(process.env); }';
  expect(scanForInputs('lab.ts', source)).toEqual([]);
});

test.each([
  ['a.ts', 'const n = process.env.PATH;', 'process.env.PATH', true],
  ['a.ts', "if (process.env.NOT_SET) log('no Math.random');", 'process.env.NOT_SET', false],
  ['a.ts', 'const { env } = process;', 'process', true],
  ['a.ts', "const fs = await import('fs/promises');", 'fs/promises', true],
  ['lab.ts', 'const isLate = new Date() > due;', 'new Date', true],
  ['lab.ts', 'const { year } = Temporal.Now.plainDateISO();', 'Temporal.Now', true],
  ['lab.ts', 'const { Now } = Temporal;', 'Temporal', true],
  ['a.ts', "f('http://a', globalThis.crypto.randomUUID());", 'crypto.randomUUID', false],
  ['a.ts', 'import { randomInt } from "node:crypto"; randomInt(2);', 'node:crypto', false],
  ['node_modules/a/a.js', 'process.env.PATH', 'process.env.PATH', false],
])('%s has an outside input in: %s', (file, code, name, isUntracked) => {
  const source = `/* Don't use\r\nprocess.env. */ n = Math.min(1); // Math.random()\r\n${code}`;
  expect(scanForInputs(file, source)).toEqual([{ name, place: `${file}:3`, isUntracked }]);
});

test('a check reports each test that cannot fail or cannot grade', async () => {
  const cases: Record<string, readonly [body: string, finding?: string]> = {
    resolves: ["expect(story.balance('c1')).resolves.toBeDefined();", 'ended before'],
    chained: ["story.balance('c1').then((r) => expect(r).toBeDefined());", 'ended before'],
    helper: ['check(story);', 'ended before'],
    each: ['[1].forEach(async () => { await check(story); });', 'ended before'],
    callback: ["story.on('crash', (event) => assert.equal(event.node, 1));", 'never ran'],
    promise: ['assert(story.until(() => false));', 'checks a promise'],
    bare: ['expect(story.now()).toBeNull;', 'never calls a matcher'],
    explored: ["}, explores: ['again'], unused() {", 'skip assertions'],
    hasty: [`${LOSE} assert(r.value.balance >= 0);`, 'TypeError.*one-try'],
    guard: [`${LOSE} if (!r.value) expect(r.status).toBe('ok');`],
    unmet: [`${LOSE} story.witness('ok', !!r.value); }, witnesses: { ok: 'a reply' }, unused() {`],
    tripwire: ["story.on('crash', () => assert.fail()); if (story.now() < 0) assert(false);"],
    later: ["const p = expect(story.balance('c1')).resolves.toBeDefined(); await p;"],
    background: [
      `(async () => { for (;;) await check(story); })(); await story.sleep(99);
      story.balance('c1'); void check(story); }, finalCheck: false, unused() {`,
    ],
  };
  const all = Object.entries(cases);
  const bodies = Object.fromEntries(all.map(([id, [body]]) => [id, body]));
  const suite = await load(bodies, { parts: { A: [...Object.keys(cases), 'later'] } });
  const { errors, warnings, scenarios, mismatches } = await checkSuite(
    suite,
    await loadSuiteMutants(suite),
  );
  expect(scenarios.filter(({ problem, rejected }) => problem ?? rejected[0])).toEqual([]);
  expect(scenarios.filter(({ kills }) => kills.length > 0).map(({ id }) => id)).toEqual(['guard']);
  expect(mismatches).toEqual(['one-try fails unmet (vacuous), but violates no rule or assertion.']);
  const expected = all.flatMap(([id, [, text]]) =>
    text ? `^scenarios/${id}.ts:5: .*${text}` : [],
  );
  const isWarning = (pattern) => /callback|explored|hasty/.test(pattern);
  // Step A1 has no retries, so its worked answer can't get over a lost request.
  const tooEarly = ['chained', 'guard', 'hasty', 'unmet'].map(
    (id) =>
      `^${id} rejects the worked answer for A1[^]*\nReplay: .* --entry .grades/answers/lab1a1`,
  );
  const match = (patterns) => patterns.toSorted().map((one) => expect.stringMatching(one));
  expect(warnings.toSorted()).toEqual(match(expected.filter(isWarning)));
  expect(errors.toSorted()).toEqual(
    match([
      '^lab.ts:1: later is listed twice',
      ...tooEarly,
      ...expected.filter((pattern) => !isWarning(pattern)),
    ]),
  );
});
