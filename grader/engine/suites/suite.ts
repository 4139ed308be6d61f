import { existsSync } from 'node:fs';
import path from 'node:path';
import type { Scenario } from '../../kit/scenario.ts';
import { displayPath, suiteFolder } from '../paths.ts';
import type { SuiteEntry } from './choose-scenarios.ts';
import { allScenarioIds, type Lab, type Part } from '../../kit/manifest.ts';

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

async function loadScenario({ folder }: Lab, file: string): Promise<Scenario | string> {
  if (!existsSync(file)) return "listed in the manifest, but the file doesn't exist";
  const id = path.basename(file, '.ts');
  try {
    // The import path must keep this form so that the bundler can resolve it.
    const { default: scenario } = (await import(`../../labs/${folder}/scenarios/${id}.ts`)) as {
      default?: Scenario;
    };
    return typeof scenario?.run === 'function' ? scenario : 'its default export is not a scenario';
  } catch (error) {
    return describeLoadError(error as Error, path.basename(file));
  }
}

/** Reduces a load error to its location and first message, without the path or code excerpt. */
function describeLoadError({ message, name, stack = '' }: Error, file: string): string {
  const [first = '', second] = message.split('\n');
  // esbuild's format: `file.ts:12:3: ERROR: message`.
  const position = /:(\d+):(\d+): ERROR: (.*)$/.exec(second ?? '');
  if (position) return `line ${position[1]}, column ${position[2]}: ${position[3]}`;
  const line = new RegExp(`/${file}:(\\d+)`).exec(stack)?.[1];
  return `${line === undefined ? '' : `line ${line}: `}${name}: ${first}`;
}

export const scenarioFiles = (lab: Lab): Readonly<Record<string, string>> =>
  Object.fromEntries(
    allScenarioIds(lab).map((id) => [id, path.join(suiteFolder(lab), `${id}.ts`)]),
  );

/** Loads a lab's built-in scenarios, in manifest order. */
export async function readSuite(
  lab: Lab,
  kind: 'scenarios' | 'unscored' = 'scenarios',
): Promise<SuiteEntry[]> {
  const folder = suiteFolder(lab);
  const entries = lab.parts.flatMap((part) => part[kind].map((id) => ({ id, part })));
  return Promise.all(
    entries.map(async ({ id, part }) => {
      const file = path.join(folder, `${id}.ts`);
      const scenario = await loadScenario(lab, file);
      const common = { id, part, file, shownFile: displayPath(file) };
      return typeof scenario === 'string'
        ? { ...common, scenario: createPlaceholder(part), loadError: scenario }
        : { ...common, scenario };
    }),
  );
}
