import { expect, test } from 'vitest';
import { createDice, type Script } from '#harness';
import { solutionEntry } from '../../../course/paths.ts';
import { runOnce, runScript } from '../../../engine/run/run.ts';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';
import { findLab, loadKit, loadProgram } from '../../../labs/run-scenario.ts';

const lab = findLab('lab6');
const [kit, suite] = [await loadKit(lab.id), await readSuite(lab)];
const program = await loadProgram(solutionEntry(lab), lab);
const rules = kit.rules.rules.map(({ id }) => id);

/** A replay must use fresh session tokens, since a replica would correctly reject recorded ones. */
test.each(['1', '2', '3', '4', '5', '6', '7', '8'])(
  'the Lab 6 solution passes a session swarm with calls and faults removed, seed %s',
  async (seed) => {
    const scenario = suite.find(({ id }) => id === '6c-swarm')?.scenario;
    if (!scenario) throw new Error('6c-swarm is missing');
    let script: Script | undefined;
    const run = await runOnce({ kit, scenario, program, seed, onScript: (one) => (script = one) });
    if (!script) throw new Error('the run has no script');
    const replay = (one: Script) => runScript({ kit, program, script: one, rules, options: {} });
    expect((await replay(script)).digest).toBe(run.digest);

    const dice = createDice(seed, 'left out');
    const steps = script.steps.filter(
      ({ action }) => (action.do !== 'invoke' && action.do !== 'begin') || dice.chance(0.7),
    );
    const { verdict, violation, digest } = await replay({ ...script, steps });
    expect({ verdict, violation }).toEqual({ verdict: 'pass', violation: undefined });
    expect(digest).not.toBe(run.digest);
  },
);
