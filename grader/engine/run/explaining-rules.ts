/**
 * A scenario whose situation never happened has lost its points. Another rule of the lab may name
 * the mistake behind that, even one of a later step.
 */
import type { RunOutcome } from '../../kit/lab-kit.ts';
import type { Rule } from '../../kit/monitor.ts';
import { lastStepOf, type Scenario } from '../../kit/scenario.ts';
import { createSeed } from '../base/seeds.ts';
import { activeRules, runOnce, withRules, type RunOptions } from './run.ts';

type Setup = Omit<RunOptions, 'seed'>;

const MAX_TRIED_SCENARIOS = 3;

const hasShownAll = ({ verdict, witnessed }: RunOutcome, { witnesses }: Scenario): boolean =>
  verdict === 'pass' && Object.keys(witnesses).every((name) => witnessed.includes(name));

/** Until a step is written, its rules are broken for that reason, and explain nothing. */
async function isWritten(
  step: string,
  setup: Setup,
  scenarios: Readonly<Record<string, Scenario>>,
): Promise<boolean> {
  const ofStep = Object.entries(scenarios).filter(
    ([, { steps, shape }]) => steps[0].startsWith(step) && shape === 'story',
  );
  for (const [id, scenario] of ofStep.slice(0, MAX_TRIED_SCENARIOS))
    if (hasShownAll(await runOnce({ ...setup, scenario, seed: createSeed(id, 1) }), scenario))
      return true;
  return false;
}

/**
 * The scenario with each rule that may explain its failure: those made for that, and the rules of
 * safety of each later step that the program has written.
 * @returns the same scenario if there are none
 */
export async function withExplainingRules(
  setup: Setup,
  seeds: readonly string[],
  scenarios: Readonly<Record<string, Scenario>>,
): Promise<Scenario> {
  const { kit, scenario, ownLabs } = setup;
  const isLater = ({ from }: Rule): boolean => from > lastStepOf(scenario);
  const checked = activeRules(kit.rules, scenario, ownLabs);
  let added = kit.rules.rules.filter(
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
    while (added.some(isLater)) {
      const { violation } = await runOnce({ ...setup, scenario: widen(added), seed });
      const broken = added.find(({ id }) => id === violation?.rule);
      if (!broken) break;
      if (!isLater(broken) || (await isWritten(broken.from, setup, scenarios)))
        return widen([broken]);
      added = added.filter(({ from }) => from < broken.from);
    }
  return widen(added.filter((rule) => !isLater(rule)));
}
