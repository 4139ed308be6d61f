import { existsSync } from 'node:fs';
import path from 'node:path';
import type { LabKit } from '../../../kit/lab-kit.ts';
import { completeScenario, type Scenario } from '../../../kit/scenario.ts';
import { displayPath, suiteFolder } from '../../../course/paths.ts';
import { describeLoadError } from './describe-load-error.ts';
import { loadLabKit } from './load-kit.ts';
import type { SuiteEntry } from './choose-scenarios.ts';
import { findLabScenarioProblem } from './scenario-schema.ts';
import { allScenarioIds, type Lab, type Part } from '../../../kit/manifest.ts';

export type { SuiteEntry };

/** Creates a stand-in for a scenario that failed to load. It has no points and always fails. */
export const createPlaceholder = (part: Part): Scenario => ({
  steps: [`${part.id}1`],
  points: 0,
  title: 'this scenario cannot be read.',
  note: '',
  shape: 'story',
  witnesses: {},
  run: () => Promise.reject(new Error('this scenario cannot be read')),
});

/** Returns the scenario, or else what is wrong with it. */
async function loadScenario(
  lab: Lab,
  kit: LabKit,
  part: Part,
  file: string,
): Promise<Scenario | string> {
  const { folder } = lab;
  if (!existsSync(file)) return "listed in the manifest, but the file doesn't exist";
  const id = path.basename(file, '.ts');
  try {
    // The import path must keep this form so that the bundler can resolve it.
    const { default: scenario } = (await import(`../../../labs/${folder}/scenarios/${id}.ts`)) as {
      default?: Scenario;
    };
    if (typeof scenario !== 'object' || !scenario) return 'its default export is not a scenario';
    const problem = findLabScenarioProblem(file, scenario, { lab, part, kit });
    if (!problem) return completeScenario(scenario);
    return (problem.line === undefined ? '' : `line ${problem.line}: `) + problem.text;
  } catch (error) {
    return describeLoadError(error as Error, path.basename(file));
  }
}

export const scenarioFiles = (lab: Lab): Readonly<Record<string, string>> =>
  Object.fromEntries(
    allScenarioIds(lab).map((id) => [id, path.join(suiteFolder(lab), `${id}.ts`)]),
  );

/** Loads a lab's own scenarios, in manifest order. @throws UsageError if its kit doesn't load */
export async function readSuite(
  lab: Lab,
  kind: 'scenarios' | 'unscored' = 'scenarios',
): Promise<SuiteEntry[]> {
  const folder = suiteFolder(lab);
  const kit = await loadLabKit(lab);
  const entries = lab.parts.flatMap((part) => part[kind].map((id) => ({ id, part })));
  return Promise.all(
    entries.map(async ({ id, part }) => {
      const file = path.join(folder, `${id}.ts`);
      const scenario = await loadScenario(lab, kit, part, file);
      const common = { id, part, file, shownFile: displayPath(file) };
      return typeof scenario === 'string'
        ? { ...common, scenario: createPlaceholder(part), loadError: scenario }
        : { ...common, scenario };
    }),
  );
}
