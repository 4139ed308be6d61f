import type { Rule } from '../../kit/monitor.ts';
import type { Lab } from '../../kit/manifest.ts';

/** Returns a phrase such as "in every scenario of lab1, from step B4 (cache results) on". */
export function describeWhereChecked(rule: Rule, lab: Lab): string {
  const { onRequest, isPacing, explainsVacuous, lab: lower, from } = rule;
  if (explainsVacuous)
    return `only to explain a scenario that missed a coverage condition, from step ${from} on`;
  const scenarios =
    onRequest || isPacing
      ? `in the scenarios of ${lab.id} that test it`
      : `in every scenario of ${lab.id}${lower === undefined ? '' : ` that runs on your ${lower}`}`;
  const part = lab.parts.find(({ id }) => from.startsWith(id));
  if (!part) return scenarios;
  const step = part.steps.find(({ id }) => id === from);
  const where = step ? `step ${step.id} (${step.title})` : `part ${part.id} (${part.title})`;
  return `${scenarios}, from ${where} on`;
}
