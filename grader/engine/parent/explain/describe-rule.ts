import type { Rule } from '../../../kit/monitor.ts';
import type { Lab } from '../../../kit/manifest.ts';

/** Says when a rule (an invariant) is checked: "in every scenario of lab1, from step B4 on". */
export function describeWhereChecked(rule: Rule, lab: Lab): string {
  const { lab: dependency, from: firstStep } = rule;
  // A run is *vacuous* if it never reached the situation that its scenario tests.
  if (rule.explainsVacuous)
    return `only to explain a scenario that missed a coverage condition, from step ${firstStep} on`;
  const isOptIn = rule.onRequest || rule.isEfficiencyRule;
  const dependencyClause = dependency === undefined ? '' : ` that runs on your ${dependency}`;
  const scope = isOptIn
    ? `in the scenarios of ${lab.id} that test it`
    : `in every scenario of ${lab.id}${dependencyClause}`;
  // A step ID such as B4 starts with the ID of its part.
  const part = lab.parts.find(({ id }) => firstStep.startsWith(id));
  if (!part) return scope;
  const step = part.steps.find(({ id }) => id === firstStep);
  const start = step ? `step ${step.id} (${step.title})` : `part ${part.id} (${part.title})`;
  const shared = firstStep > 'A1' ? ', even if an earlier step shares the scenario' : '';
  return `${scope}, from ${start} on${shared}`;
}
