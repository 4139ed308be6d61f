import { expect, test } from 'vitest';
import type { Script, TraceEvent } from '#harness';
import type { AnyEnv, Config, Register, Start } from '../../../../labs/lab7-project/types.ts';
import { ROOT, solutionEntry } from '../../../course/paths.ts';
import { addLastChanges } from '../../../engine/run/last-changes.ts';
import { runOnce, runScript } from '../../../engine/run/run.ts';
import type { Scenario } from '../../../kit/scenario.ts';
import { defineScenario, defineWorld, kit } from '../../../labs/lab7-project/story/index.ts';
import { findLab, loadProgram } from '../../../labs/run-scenario.ts';

const lab = findLab('lab7');
/** These programs have no module-level state, so all nodes can share one instance. */
const load = async (entry: string, part: string) =>
  (await loadProgram(entry, lab, part))(undefined as never).start as Start;
const solution = await load(solutionEntry(lab), 'C');
const noWriteBack = await load(`${ROOT}/grader/labs/lab7-project/mutants/no-write-back.ts`, 'A');

async function run(scenario: Scenario, start: Start, seed = 1) {
  const [program, events] = [() => ({ start }), [] as TraceEvent[]];
  let script: Script | undefined;
  const outcome = await runOnce({
    kit,
    scenario,
    program,
    seed: `1/test/${seed}`,
    observers: [(event) => events.push(event)],
    onScript: (one) => (script = one),
  });
  const replay = () =>
    runScript({ kit, program, script: script as Script, rules: [], options: {} });
  return { ...outcome, events, replay };
}

test.each([1, 2, 3, 4, 5, 6])('the turns-all script replays exactly, seed %i', async (seed) => {
  const scenario = defineWorld('store', 'turns-all', { points: 1 });
  const { verdict, digest, replay } = await run(scenario, solution, seed);
  expect({ verdict, digest }).toEqual({ verdict: 'pass', digest: (await replay()).digest });
});

const HALF_DONE = defineWorld('register', 'half-done', { points: 1 });

const sleepingInCalls =
  (start: Start): Start =>
  (env, config) => {
    const register = start(env, config) as Register;
    return {
      claim: register.claim,
      get: (key) => env.sleep(9000).then(() => register.get(key)),
      put: (key, value) => env.sleep(9000).then(() => register.put(key, value)),
    };
  };

test('a register that sleeps 9 s in each call passes only if it is correct', async () => {
  expect((await run(HALF_DONE, sleepingInCalls(solution))).verdict).toBe('pass');
  expect((await run(HALF_DONE, sleepingInCalls(noWriteBack))).violation?.rule).toBe('linearizable');
});

test.each([
  [9000, undefined],
  [11_000, 'majority-answers'],
  [600_000, 'majority-answers'],
])('a call waits while its server is busy for %i ms at startup', async (ms, rule) => {
  const start = (env: AnyEnv, config: Config) => (void env.work(ms), solution(env, config));
  expect((await run(HALF_DONE, start)).violation?.rule).toBe(rule);
});

/** A buggy register. Servers save every put, but overwrite the saved value on startup. */
const forgetful: Start = (env, { servers }) => {
  let held: string | null = null;
  env.disk.save({ cell: 'jam' });
  env.net.receive((value) => env.disk.save({ cell: (held = value as string) }));
  return {
    claim: { survives: [] },
    get: async () => held,
    put: async (_, value) => servers.forEach((to) => env.net.send(to, value)),
    cas: async () => held,
  };
};

test('a proof follows the missed value, not what the failing cas writes', async () => {
  const scenario = defineScenario({
    steps: ['C1'],
    points: 1,
    title: '',
    note: '',
    shape: 'story',
    witnesses: {},
    async run(story) {
      await story.startServers('store', 3);
      await story.put('n1', 'x', 'tea');
      await story.sleep(10);
      await story.restart('n2');
      await story.sleep(10);
      await story.cas('n2', 'x', 'tea', 'jam');
    },
  });
  const { violation, events } = await run(scenario, forgetful);
  if (!violation) throw new Error('the run has passed');
  const rows = addLastChanges(violation, events, kit).proof.map(({ text }) => text);
  expect(rows.filter((text) => text.endsWith(')') && !text.startsWith('a client calls'))).toEqual([
    'saves cell cell (this overwrites data that contained "tea")',
  ]);
});

test('a proof focuses on the save that lost a value, and the request that caused it', async () => {
  const start = await load(`${ROOT}/grader/labs/lab7-project/mutants/ignores-accepted.ts`, 'B');
  const { violation, events } = await run(
    defineWorld('consensus', 'half-done', { points: 1 }),
    start,
    2,
  );
  if (!violation) throw new Error('the run has passed');
  const focus = addLastChanges(violation, events, kit).proof.filter(({ isFocus }) => isFocus);
  expect(focus.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^sends "Accept /),
    expect.stringMatching(/^saves cell acceptor x \(this overwrites/),
  ]);
});
