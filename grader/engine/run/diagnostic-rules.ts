/**
 * Finds a rule that explains why a scenario missed a coverage condition. A rule that the scenario
 * doesn't normally check, even one from a later step, may identify the underlying bug.
 */
import type { RunOutcome } from '../../kit/lab-kit.ts';
import type { Rule } from '../../kit/monitor.ts';
import { lastStepOf, type Scenario } from '../../kit/scenario.ts';
import { createSeed } from '../base/seeds.ts';
import { activeRules, runOnce, withRules, type RunOptions } from './run.ts';

type Setup = Omit<RunOptions, 'seed'>;

const MAX_TRIED_SCENARIOS = 3;

const passesWithAllWitnesses = (
  { verdict, witnessed }: RunOutcome,
  { witnesses }: Scenario,
): boolean =>
  verdict === 'pass' && Object.keys(witnesses).every((name) => witnessed.includes(name));

/** Whether a scripted scenario of the step passes. If none does, its rules explain nothing. */
async function isImplemented(
  step: string,
  setup: Setup,
  scenarios: Readonly<Record<string, Scenario>>,
): Promise<boolean> {
  const ofStep = Object.entries(scenarios).filter(
    ([, { steps, shape }]) => steps[0].startsWith(step) && shape === 'story',
  );
  for (const [id, scenario] of ofStep.slice(0, MAX_TRIED_SCENARIOS))
    if (
      passesWithAllWitnesses(
        await runOnce({ ...setup, scenario, seed: createSeed(id, 1) }),
        scenario,
      )
    )
      return true;
  return false;
}

/**
 * Returns the scenario with extra rules that may explain its failure: the rules meant for that
 * purpose, and the safety rules of later steps that the program implements. Returns the same object
 * if there are none.
 */
export async function withDiagnosticRules(
  setup: Setup,
  seeds: readonly string[],
  scenarios: Readonly<Record<string, Scenario>>,
): Promise<Scenario> {
  const { kit, scenario, studentLabs } = setup;
  const isLater = ({ from }: Rule): boolean => from > lastStepOf(scenario);
  const checked = activeRules(kit.rules, scenario, studentLabs);
  let extraRules = kit.rules.rules.filter(
    (rule) =>
      !rule.lab &&
      !checked.includes(rule) &&
      (isLater(rule)
        ? !rule.onRequest && !rule.judgesSpeed
        : rule.explainsVacuous || rule.isPacing),
  );
  const widen = (rules: readonly Rule[]): Scenario =>
    withRules(
      scenario,
      rules.map(({ id }) => id),
    );
  for (const seed of seeds)
    while (extraRules.some(isLater)) {
      const { violation } = await runOnce({ ...setup, scenario: widen(extraRules), seed });
      const violated = extraRules.find(({ id }) => id === violation?.rule);
      if (!violated) break;
      if (!isLater(violated) || (await isImplemented(violated.from, setup, scenarios)))
        return widen([violated]);
      extraRules = extraRules.filter(({ from }) => from < violated.from);
    }
  return widen(extraRules.filter((rule) => !isLater(rule)));
}
