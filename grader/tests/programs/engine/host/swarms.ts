import { describe, expect, test } from 'vitest';
import type { Script } from '#harness';
import { solutionEntry } from '../../../../engine/parent/grade.ts';
import { loadMutants } from '../../../../programs/implementations.ts';
import { loadKit, findLab, loadProgram } from '../../../../labs/run-scenario.ts';
import { activeRules, runOnce, runScript } from '../../../../engine/run/run.ts';
import type { NodeProgram, RunOutcome } from '../../../../kit/lab-kit.ts';
import type { Scenario } from '../../../../kit/scenario.ts';
import { listScriptFaults, removePieces } from '../../../../engine/run/script-pieces.ts';
import { shrinkScript, type ShrinkResult } from '../../../../engine/host/shrink/shrink.ts';
import type { RunScript } from '../../../../engine/host/shrink/shrink-trials.ts';
import { countDefaultSeeds } from '../../../../engine/parent/scenarios/choose-scenarios.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import { createSeed } from '../../../../engine/protocol/seeds.ts';
import { isSameFailure } from '../../../../engine/protocol/shrinking.ts';

type Failure = { readonly run: RunOutcome; readonly script: Script };
type Found = Failure & {
  readonly short: ShrinkResult;
  readonly end: RunOutcome;
  readonly runs: RunScript;
};

/** Finds failures of a lab's programs, and shrinks them. */
export async function shorteningOf(id: string) {
  const lab = findLab(id);
  const kit = await loadKit(id);
  const suite = await readSuite(lab);

  const scenarioOf = (name: string): Scenario => {
    const entry = suite.find((one) => one.id === name);
    if (!entry) throw new Error(`no scenario ${name}`);
    return entry.scenario;
  };

  /** Runs a scenario's scripts on a program, skipping rules that need the whole run. */
  const runner =
    (program: NodeProgram, scenario: Scenario): RunScript =>
    async (script, match, observer) => {
      const rules = activeRules(kit.rules, scenario)
        .filter(({ needsWholeRun }) => !needsWholeRun)
        .map((rule) => rule.id);
      const options = scenario.options ?? {};
      const observers = observer ? [observer] : [];
      const run = await runScript({ kit, program, script, match, rules, options, observers });
      return { run, cost: run.events };
    };

  /** Finds a scenario's first failing run, and records it as a script. */
  async function firstFailure(name: string, program: NodeProgram): Promise<Failure> {
    const scenario = scenarioOf(name);
    for (let n = 1; n <= countDefaultSeeds(lab, scenario); n++) {
      const scripts: Script[] = [];
      const onScript = (one: Script): void => void scripts.push(one);
      const run = await runOnce({ kit, scenario, program, seed: createSeed(name, n), onScript });
      if (run.verdict === 'fail' && scripts[0]) return { run, script: scripts[0] };
    }
    throw new Error(`no seed of ${name} fails`);
  }

  async function shorten(name: string, program: NodeProgram): Promise<Found> {
    const failure = await firstFailure(name, program);
    const { violation } = failure.run;
    if (!violation) throw new Error('a failing run breaks a rule');
    const runs = runner(program, scenarioOf(name));
    const short = await shrinkScript(failure.script, violation, runs);
    return { ...failure, short, runs, end: (await runs(short.script)).run };
  }

  return { lab, scenarioOf, runner, firstFailure, shorten };
}

/** Registers a shrinking test for each mutant whose `killers` include a randomized scenario. */
export async function describeSwarms(id: string, median: number): Promise<void> {
  const { lab, scenarioOf, runner, shorten } = await shorteningOf(id);
  const solution = await loadProgram(solutionEntry(lab), lab);
  const swarmed = (await loadMutants(lab)).flatMap(({ name, entry, declaration }) => {
    const swarm = declaration.killers.find((one) => scenarioOf(one).shape === 'swarm');
    return swarm ? [{ name, entry, swarm }] : [];
  });
  const before: number[] = [];

  describe('failures found by swarms', () => {
    test.each(swarmed)('$name: $swarm shrinks to at most five faults', async ({ entry, swarm }) => {
      const { run, script, short, end, runs } = await shorten(swarm, await loadProgram(entry, lab));
      before.push(listScriptFaults(script).length);
      const { violation } = run;
      if (!violation) throw new Error('no violation');
      // The same rule is broken, and the search finished within its budget.
      expect(isSameFailure(violation, end.violation)).toBe(true);
      expect(short.end).toBe('minimal');
      const faults = listScriptFaults(short.script);
      expect(faults.length).toBeLessThanOrEqual(5);
      // The result is 1-minimal: removing any single fault makes this failure go away.
      for (const fault of faults) {
        const { run: other } = await runs(removePieces(short.script, [fault]));
        expect(isSameFailure(violation, other.violation)).toBe(false);
      }
      // The solution passes the shrunk script.
      const honest = await runner(solution, scenarioOf(swarm))(short.script);
      expect(honest.run).toMatchObject({ verdict: 'pass' });
    });

    test(`half of them had ${median} faults or more`, () => {
      const sorted = before.toSorted((a, b) => a - b);
      expect(sorted[Math.floor(sorted.length / 2)]).toBeGreaterThanOrEqual(median);
    });
  });
}
