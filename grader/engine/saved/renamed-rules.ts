import { LABS } from '../../labs/index.ts';

/** A rule may have got another id since a file was saved. */
export function toPresentRuleId(lab: string, id: string): string {
  const renamed = LABS.find((one) => one.id === lab)?.renamedRules ?? {};
  return (Object.hasOwn(renamed, id) ? renamed[id] : id) ?? id;
}
