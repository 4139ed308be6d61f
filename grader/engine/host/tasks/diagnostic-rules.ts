/**
 * Helps to diagnose a *vacuous* run, meaning that it never reached the situation under test.
 * Checking more rules (invariants) than the scenario normally does may reveal the underlying bug.
 * This includes rules from later steps of the assignment. `rule.from` is the rule's step.
 */
import type { RunOutcome } from '../../../kit/lab-kit.ts';
import type { Rule } from '../../../kit/monitor.ts';
import { lastStepOf, type Scenario } from '../../../kit/scenario.ts';
import { createSeed } from '../../protocol/seeds.ts';
import { activeRules, runOnce, withRules, type RunOptions } from '../../run/run.ts';

type Setup = Omit<RunOptions, 'seed'>;

const MAX_TRIED_SCENARIOS = 3;

const passesWithFullCoverage = (
  { verdict, witnessed: metConditions }: RunOutcome,
  { witnesses: conditions }: Scenario,
): boolean =>
  verdict === 'pass' && Object.keys(conditions).every((name) => metConditions.includes(name));

/** A step counts as implemented if one of its first three scripted (`story`) scenarios passes. */
async function isImplemented(
  step: string,
  setup: Setup,
  scenarios: Readonly<Record<string, Scenario>>,
): Promise<boolean> {
  const stepScenarios = Object.entries(scenarios).filter(
    ([, { steps, shape }]) => steps[0].startsWith(step) && shape === 'story',
  );
  for (const [id, scenario] of stepScenarios.slice(0, MAX_TRIED_SCENARIOS)) {
    const run = await runOnce({ ...setup, scenario, seed: createSeed(id, 1) });
    if (passesWithFullCoverage(run, scenario)) return true;
  }
  return false;
}

/** Returns the scenario with extra rules to check, or the same object if there are none. */
export async function withDiagnosticRules(
  setup: Setup,
  seeds: readonly string[],
  scenarios: Readonly<Record<string, Scenario>>,
): Promise<Scenario> {
  const { kit, scenario, studentLabs } = setup;
  const isForLaterStep = (rule: Rule): boolean => rule.from > lastStepOf(scenario);
  const checked = activeRules(kit.rules, scenario, studentLabs);
  let extraRules = kit.rules.rules.filter((rule) => {
    const isInherited = Boolean(rule.lab); // From an earlier lab.
    if (isInherited || checked.includes(rule)) return false;
    const isSafetyRule = !rule.onRequest && !rule.judgesSpeed; // Not opt-in, and no time bound.
    return isForLaterStep(rule) ? isSafetyRule : rule.explainsVacuous || rule.isEfficiencyRule;
  });
  const addRules = (rules: readonly Rule[]): Scenario =>
    withRules(
      scenario,
      rules.map(({ id }) => id),
    );
  // Look for a violated rule. If its step isn't implemented yet, the violation is expected, so drop
  // the rules from that step on and try again.
  for (const seed of seeds)
    while (extraRules.some(isForLaterStep)) {
      const { violation } = await runOnce({ ...setup, scenario: addRules(extraRules), seed });
      const violated = extraRules.find(({ id }) => id === violation?.rule);
      if (!violated) break;
      if (!isForLaterStep(violated) || (await isImplemented(violated.from, setup, scenarios)))
        return addRules([violated]);
      extraRules = extraRules.filter(({ from }) => from < violated.from);
    }
  return addRules(extraRules.filter((rule) => !isForLaterStep(rule)));
}
