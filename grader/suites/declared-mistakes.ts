/** Finds the mistakes in a suite that show without running it. */
import fs from 'node:fs';
import path from 'node:path';
import { formatCommand } from '../course/format-command.ts';
import { findUnreachedCases } from '../kit/cases.ts';
import { countDefaultSeeds, type SuiteEntry } from '../engine/parent/scenarios/choose-scenarios.ts';
import type { CustomSuite } from './custom-suite.ts';
import { formatPlace } from './read-modules.ts';

/** Returns `file:line` for the last match of a global pattern, or else only the file. */
export function locateInFile(folder: string, file: string, pattern: RegExp): string {
  const text = fs.readFileSync(file, 'utf8');
  const match = [...text.matchAll(pattern)].at(-1);
  return formatPlace(folder, file, match && text.slice(0, match.index).split('\n').length);
}

/** Finds IDs that the manifest lists more than once, in one part or in several. */
function findRepeatedIds({ folder, manifest }: CustomSuite): string[] {
  const ids = Object.values(manifest.parts).flat();
  return [...new Set(ids.filter((id, i) => ids.indexOf(id) < i))].map((id) => {
    const listing = new RegExp(`['"\`]${id}['"\`](?!\\s*:)`, 'g');
    const place = locateInFile(folder, path.join(folder, 'lab.ts'), listing);
    const count = ids.filter((other) => other === id).length;
    const times = count === 2 ? 'twice' : `${count} times`;
    return `${place}: ${id} is listed ${times} under parts. List each scenario only once.`;
  });
}

/** A misspelled ID in `showsFor` would reveal the scenario that it was meant to hide. */
const findUnknownShown = ({ manifest, entries }: CustomSuite): string[] =>
  Object.keys(manifest.showsFor)
    .filter((id) => !entries.some((entry) => entry.id === id))
    .map((id) => `lab.ts: showsFor: ${id} isn't a scenario that this suite runs.`);

/** Finds rules that are never checked, which would otherwise appear to hold. */
export function listUncheckedRules({ customRules, lab }: CustomSuite): string[] {
  const steps = lab.parts.flatMap((part) => [part.id, ...part.steps.map(({ id }) => id)]);
  const monitored = customRules?.monitors.flatMap((monitor) => monitor.rules) ?? [];
  const declared = customRules?.rules ?? [];
  return declared.flatMap(({ id, from }) => {
    if (!monitored.includes(id)) return [`No monitor lists the rule ${id}, so it is not checked.`];
    return steps.includes(from)
      ? []
      : [`The rule ${id} may not be checked: its from must be a step, such as '${steps[1]}'.`];
  });
}

/** Scenarios choose rules by ID, so a suite's rule with a lab's ID would apply to built-in ones. */
const findRepeatedRules = ({ kit, customRules }: CustomSuite): string[] =>
  (customRules?.rules ?? [])
    .filter((own) => kit.rules.rules.find(({ id }) => id === own.id) !== own)
    .map(({ id }) => `rules/index.ts: there is already a rule ${id}. Give yours a different ID.`);

/** Finds a scenario's unknown rule IDs, and the cases that its default seeds never run. */
function findInScenario({ folder, kit, lab }: CustomSuite, entry: SuiteEntry): string[] {
  const { file, scenario } = entry;
  const explain = formatCommand(`explain ${lab.id}`);
  const unknownRules = (['extraRules', 'ignoredRules'] as const).flatMap((field) =>
    [scenario[field] ?? []]
      .flat()
      .filter((id) => !kit.rules.rules.some((rule) => rule.id === id))
      .map((id) => `${field}: there is no rule ${id}. To list them, run ${explain}`),
  );
  const cases = findUnreachedCases(scenario.cases, countDefaultSeeds(lab, scenario));
  return [...unknownRules, ...cases].map((text) => `${formatPlace(folder, file)}: ${text}`);
}

/** Checks the suite's manifest and rules, and those of `entries` that are its own. */
export const findDeclaredMistakes = (
  suite: CustomSuite,
  entries: readonly SuiteEntry[],
): string[] => [
  ...findRepeatedIds(suite),
  ...findUnknownShown(suite),
  ...findRepeatedRules(suite),
  ...listUncheckedRules(suite),
  ...entries.filter(({ isBuiltIn }) => !isBuiltIn).flatMap((entry) => findInScenario(suite, entry)),
];
