import type { Scenario } from '../../../kit/scenario.ts';
import type { SuiteScenario, ScenarioOverrides } from '../../run/run.ts';
// oxlint-disable-next-line import/no-unassigned-import -- it registers itself
import './describe-assertion.ts';

/** Applies the overrides inside a worker process, which imports the scenario files itself. */
export const prepareScenarios = (
  scenarios: Readonly<Record<string, Scenario>>,
  overrides: Readonly<Record<string, ScenarioOverrides>>,
): Record<string, SuiteScenario> =>
  Object.fromEntries(
    Object.entries(scenarios).map(([id, scenario]) => {
      const { fields, isCustom } = overrides[id] ?? {};
      return [id, { ...scenario, ...fields, ...(isCustom && { isCustom }) }];
    }),
  );
