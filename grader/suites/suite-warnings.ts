/** Finds signs that a suite tests less than its author intends. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { listWrittenNames } from '../util/list-folder.mjs';
import type { Lab } from '../kit/manifest.ts';
import { finishGrade, grade, type SuitePool } from '../engine/parent/grade.ts';
import type { CustomSuite } from './load-suite.ts';
import { formatPlace } from './read-modules.ts';
import { readSuiteFiles } from './suite-files.ts';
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

/** Finds scenario files that never run. They may be drafts. */
export async function findUnlistedScenarios(suite: CustomSuite): Promise<string[]> {
  const { folder, entries } = suite;
  const imported = await readSuiteFiles(suite);
  const dir = path.join(folder, 'scenarios');
  const names = fs.existsSync(dir) ? listWrittenNames(dir, { recursive: true }) : [];
  const unlisted = names
    .map((name) => path.join(dir, name))
    .filter((file) => file.endsWith('.ts') && !entries.some((entry) => entry.file === file))
    .map((file) => formatPlace(folder, file))
    .filter((name) => !imported.has(name));
  return unlisted.map((name) => `${name} isn't listed under parts in lab.ts, so it never runs.`);
}
