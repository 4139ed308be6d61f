import { expect, test } from 'vitest';
import { TodoError } from '#harness';
import { FAULTS } from '../../../../labs/lab7-project/types.ts';
import { runOnce, runScript } from '../../../engine/run/run.ts';
import { addedNodes, listScriptFaults } from '../../../engine/run/script-pieces.ts';
import { shrinkScript } from '../../../engine/host/shrink/shrink.ts';
import { lab7 } from '../../../labs/lab7-project/lab.ts';
import { defineWorld, kit } from '../../../labs/lab7-project/story/index.ts';

/** Runs a stub server whose gets return null. These tests only depend on its startup. */
function runWith(fields, world = 'death') {
  const start = () => ({ claim: { survives: [] }, get: () => null, put: () => null, ...fields });
  const scenario = defineWorld('register', world, { points: 1 });
  return runOnce({ kit, scenario, program: () => ({ start }), seed: '1/claims/1' });
}

const [part] = lab7.parts;

test.each(part.scenarios)('%s needs exactly the claims that the manifest lists', async (id) => {
  const world = id.slice('7a-'.length);
  const [step] = defineWorld('register', world, { points: 1 }).steps;
  const { claims } = part.steps.find((one) => one.id === step);
  const run = (survives) => runWith({ claim: { survives } }, world);
  expect((await run(claims)).verdict).not.toBe('not-started');
  for (const missing of claims)
    expect(await run(FAULTS.filter((fault) => fault !== missing))).toMatchObject({
      verdict: 'not-started',
      step,
    });
});

test('unclaimed faults are listed, even if a server saves at startup', async () => {
  const start = (env) => {
    env.disk.save({ life: 1 });
    return { claim: { survives: [] }, get: () => null, put: () => null };
  };
  const scenario = defineWorld('register', 'death', { points: 1 });
  const run = await runOnce({ kit, scenario, program: () => ({ start }), seed: '1/claims/1' });
  expect(run).toMatchObject({ verdict: 'not-started', unclaimed: ['loss', 'death'] });
});

test("a program can't forge the list of unclaimed faults", async () => {
  const forge = () => {
    throw Object.assign(new TodoError('A4'), { message: 'claim.survives omits death' });
  };
  const run = await runWith({ claim: { survives: FAULTS }, get: forge, put: forge });
  expect(run.verdict).toBe('not-started');
  expect(run).not.toHaveProperty('unclaimed');
});

test.each([
  [{ claim: undefined }, 'createRegister must return a claim with a list'],
  [{ claim: ['loss', 'death'] }, 'must return a claim with a list'],
  [{ claim: { survives: 'loss, death' } }, 'must return a claim with a list'],
  [{ claim: { survives: new Set(['loss']) } }, 'must return a claim with a list'],
  [{ claim: { survives: ['loss', 'deaths'] } }, 'lists "deaths", but the faults are loss,'],
  [{ claim: { survives: [['loss']] } }, 'lists something that is not a string'],
  [{ put: undefined }, 'createRegister must return an object with the function put'],
])('a server with %j gets a clear error', async (fields, sentence) => {
  const { violation } = await runWith(fields);
  expect(violation).toMatchObject({ rule: 'no-throw', text: expect.stringContaining(sentence) });
});

test('a shrunk failover run shows the crash, and keeps every server', async () => {
  const start = (env) => {
    const values = new Map();
    env.rpc.handle('Get', (key) => values.get(key) ?? null);
    env.rpc.handle('Put', (entry) => values.set(...entry).size);
    const ask =
      (method) =>
      (...args) =>
        env.rpc.call('n1', method, method === 'Get' ? args[0] : args);
    return { claim: { survives: ['failover'] }, get: ask('Get'), put: ask('Put') };
  };
  const [program, scenario] = [
    () => ({ start }),
    defineWorld('register', 'failover', { points: 1 }),
  ];
  let long, violation;
  for (let i = 1; !violation && i <= 20; i++)
    ({ violation } = await runOnce({
      kit,
      scenario,
      program,
      seed: `${i}`,
      onScript: (one) => (long = one),
    }));
  const run = async (script) => {
    const outcome = await runScript({ kit, program, script, rules: [violation.rule], options: {} });
    return { run: outcome, cost: outcome.events };
  };
  const { script } = await shrinkScript(long, violation, run);
  expect(addedNodes(script)).toEqual(addedNodes(long));
  expect(listScriptFaults(script)).toMatchObject([{ fault: { kind: 'crash', node: 'n1' } }]);
});
