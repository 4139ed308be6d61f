import type { Lab } from '../../kit/manifest.ts';

/** Returns a rule's current ID, which may have changed since a file was saved. */
export function toCurrentRuleId(labs: readonly Lab[], lab: string, id: string): string {
  const renamed = labs.find((entry) => entry.id === lab)?.renamedRules ?? {};
  return (Object.hasOwn(renamed, id) ? renamed[id] : id) ?? id;
}
