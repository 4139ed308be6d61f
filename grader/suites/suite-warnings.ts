/** Finds signs that a suite tests less than its author intends. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { listWrittenNames } from '../util/list-folder.mjs';
import { findUnreachedCases } from '../kit/cases.ts';
import type { Lab } from '../kit/manifest.ts';
import { hasFinalCheck } from '../kit/scenario.ts';
import { finishGrade, grade, type SuitePool } from '../engine/parent/grade.ts';
import type { TaskRunner } from '../engine/parent/pool/host-pool.ts';
import type { ScenarioResult } from '../engine/protocol/messages.ts';
import { countDefaultSeeds } from '../engine/parent/scenarios/choose-scenarios.ts';
import { findSourceLine } from './find-source-line.ts';
import type { CustomSuite } from './load-suite.ts';
import { formatPlace } from './read-modules.ts';
import { readSuiteFiles } from './suite-files.ts';
import { readSuite } from '../engine/parent/scenarios/suite.ts';
import type { GradedScenario } from '../engine/parent/score/score.ts';
import { describeSuiteFailure } from './suite-mistakes.ts';
import { groupBy } from '../util/group-by.ts';

/** Warns about scenarios that crash on a buggy program instead of reporting a test failure. */
export function warnAboutThrows(
  folder: string,
  mutants: readonly { readonly name: string; readonly broken: readonly GradedScenario[] }[],
  only: readonly string[],
): string[] {
  const throws = mutants.flatMap(({ name, broken }) =>
    broken
      .filter(({ id, failure }) => only.includes(id) && !failure?.interruptedBy)
      .map((row) => ({ name, id: row.id, error: describeSuiteFailure(folder, row) })),
  );
  return [...groupBy(throws, ({ id, error }) => id + error).values()].map(
    ([{ name, id, error }, ...others]) =>
      `${error.replace(/\.$/, '')}. ${id} throws this on the mutant ${name}` +
      `${others.length > 0 ? ` and ${others.length} more` : ''}, so a student with that bug gets ` +
      'no grade. Use an assertion to fail such a program.',
  );
}

/** Returns a warning for each scenario in `only` that the skeleton (the starter code) passes. */
export async function findSkeletonPasses(
  lab: Lab,
  only: readonly string[],
  pool: SuitePool,
): Promise<string[]> {
  if (only.length === 0) return [];
  // An empty submission gets the original skeletons, even if labs/ has been edited.
  const folder = fs.mkdtempSync(path.join(fs.realpathSync(os.tmpdir()), 'skeleton-'));
  try {
    const program = { entry: path.join(folder, 'index.ts'), base: 'solution' } as const;
    const { rows } = await finishGrade(grade({ target: { lab }, only, ...program }, pool));
    return rows
      .filter(({ verdict }) => verdict === 'pass')
      .map(({ id }) => `${id}: the untouched skeleton passes. Is an await or an expect missing?`);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}

/** Wraps a runner to track fault filters. `listUnmatched` warns of any that matched no message. */
export function watchFilters(
  workers: TaskRunner,
  folder: string,
): { readonly runner: TaskRunner; readonly listUnmatched: () => string[] } {
  const matched = new Map<string, boolean>();
  const run: TaskRunner['run'] = async (program, task) => {
    // Run the first seed twice to catch uses of Math.random, which would make grades flaky.
    const rerunOptions = task.type === 'run' && task.seeds[0]?.number === 1 && { rerunRate: 1 };
    const outcome = await workers.run<typeof task>(program, {
      ...task,
      ...rerunOptions,
      watchesSuite: true,
    });
    const { filters = {} } = outcome.kind === 'result' ? (outcome.result as ScenarioResult) : {};
    for (const [frame, hasMatched] of Object.entries(filters))
      if (!matched.get(frame)) matched.set(frame, hasMatched);
    return outcome;
  };
  const listUnmatched = (): string[] =>
    [...matched]
      .flatMap(([frame, hasMatched]) => (hasMatched ? [] : (findSourceLine(frame, folder) ?? [])))
      .map(({ file, line }) => formatPlace(folder, file, line))
      .toSorted()
      .map((place) => `${place}: this fault filter never matched a message. Check its fields.`);
  return { runner: { jobs: workers.jobs, run }, listUnmatched };
}

/** Returns `file:line` for the last match of a global pattern, or else only the file. */
export function locateInFile(folder: string, file: string, pattern: RegExp): string {
  const text = fs.readFileSync(file, 'utf8');
  const match = [...text.matchAll(pattern)].at(-1);
  return formatPlace(folder, file, match && text.slice(0, match.index).split('\n').length);
}

/** Finds IDs that the manifest lists more than once, in one part or in several. */
export function findRepeatedIds({ folder, manifest }: CustomSuite): string[] {
  const ids = Object.values(manifest.parts).flat();
  return [...new Set(ids.filter((id, i) => ids.indexOf(id) < i))].map((id) => {
    const listing = new RegExp(`['"\`]${id}['"\`](?!\\s*:)`, 'g');
    const place = locateInFile(folder, path.join(folder, 'lab.ts'), listing);
    const count = ids.filter((other) => other === id).length;
    const times = count === 2 ? 'twice' : `${count} times`;
    return `${place}: ${id} is listed ${times} under parts. List each scenario only once.`;
  });
}

/**
 * Warns about copies of built-in scenarios that lack the original's final check. A custom scenario
 * gets that check only if it sets `finalCheck: true`.
 */
export async function findCopiesWithoutEnding(suite: CustomSuite): Promise<string[]> {
  const { folder, entries, baseLab } = suite;
  const originals = (await readSuite(baseLab)).filter(({ scenario }) => hasFinalCheck(scenario));
  return entries
    .filter(({ scenario }) => scenario.finalCheck === false)
    .filter(({ id, scenario }) =>
      originals.some(
        (original) => original.id === id || original.scenario.title === scenario.title,
      ),
    )
    .map(
      ({ file }) =>
        `${formatPlace(folder, file)}: this copy of a built-in scenario has no final check, so ` +
        'it may miss lost data. Add finalCheck: true and variesSetup: true.',
    );
}

/** Warns about cases that are malformed, or that the default seeds never run. */
export const findCaseWarnings = ({ folder, entries, lab }: CustomSuite): string[] =>
  entries.flatMap(({ file, scenario }) =>
    findUnreachedCases(scenario.cases, countDefaultSeeds(lab, scenario)).map(
      (text) => `${formatPlace(folder, file)}: ${text}`,
    ),
  );

/** Finds scenario files that never run, and visibility overrides (`showsFor`) for unknown IDs. */
export async function findUnusedNames(suite: CustomSuite): Promise<string[]> {
  const { folder, entries, manifest } = suite;
  const imported = await readSuiteFiles(suite);
  const dir = path.join(folder, 'scenarios');
  const names = fs.existsSync(dir) ? listWrittenNames(dir, { recursive: true }) : [];
  const unlisted = names
    .map((name) => path.join(dir, name))
    .filter((file) => file.endsWith('.ts') && !entries.some((entry) => entry.file === file))
    .map((file) => formatPlace(folder, file))
    .filter((name) => !imported.has(name));
  const unknown = Object.keys(manifest.showsFor).filter(
    (id) => !entries.some((entry) => entry.id === id),
  );
  return [
    ...unlisted.map((name) => `${name} isn't listed under parts in lab.ts, so it never runs.`),
    ...unknown.map((id) => `lab.ts: showsFor: ${id} isn't a scenario that this suite runs.`),
  ];
}
