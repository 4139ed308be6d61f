/** Saves failing runs in `.grades` for replay (see failure-format.ts), and deletes fixed ones. */
import fs from 'node:fs';
import path from 'node:path';
import { parseStoredFailure, readSavedFailure, serializeSavedFailure } from './failure-format.ts';
import { writeAtomically } from './grade-reports.ts';
import type { ShrunkRun } from '../../engine/protocol/messages.ts';
import { BUNDLING_MODES } from '../../engine/parent/bundle/bundling-modes.ts';
import type { DependencySource } from '../../engine/parent/submission/base-names.ts';
import { displayPath, GRADES_FOLDER, resolveDisplayPath } from '../../course/paths.ts';
import type { GradedScenario as Result } from '../../engine/parent/score/score.ts';
import { prepareToOverwrite, readStored } from './stored-file.ts';
import { allScenarioIds, type Lab } from '../../kit/manifest.ts';
import type { SavedFailure } from '../../engine/parent/score/saved-failure.ts';

const checkSavedFailure = (text: string): SavedFailure => parseStoredFailure(text, []);

/** Failures are saved here, and the next grading run replays them first. */
const FAILURES_FOLDER = path.join(GRADES_FOLDER, 'failures');

/** A suite may reuse built-in scenario IDs, so its failures are saved in a separate folder. */
export const SUITE_FAILURES_FOLDER = path.join(GRADES_FOLDER, 'suites');

function savedFailureFile(id: string, suite: string | undefined): string {
  if (suite === undefined) return path.join(FAILURES_FOLDER, `${id}.json`);
  // Reports print this path unquoted in commands.
  const name = path.basename(resolveDisplayPath(suite)).replaceAll(/[^\w-]/g, '-');
  return path.join(SUITE_FAILURES_FOLDER, name, `${id}.json`);
}

/** The graded program. `entry` is its main file, and `base` selects its dependencies. */
type GradedProgram = {
  readonly lab: Lab;
  readonly entry: string;
  readonly base: DependencySource | undefined;
  /** The suite whose scenarios were run instead of the built-in ones. */
  readonly suite?: { readonly folder: string } | undefined;
};

const isLikeNode = (entry: string): boolean => BUNDLING_MODES.has(entry); // `--like-node` is set.

const suitePath = ({ suite }: GradedProgram): string | undefined =>
  suite && displayPath(suite.folder);

export function loadSavedFailures(program: GradedProgram, ids: readonly string[]): SavedFailure[] {
  const { lab, entry, base } = program;
  const suite = suitePath(program);
  const parse = (text: string): SavedFailure => parseStoredFailure(text, [lab]);
  return ids
    .flatMap((id) => readStored(savedFailureFile(id, suite), parse) ?? [])
    .filter((saved) => saved.lab === lab.id && saved.suite === suite)
    .filter((saved) => saved.entry === displayPath(entry) && saved.base === base)
    .filter((saved) => (saved.isLikeNode ?? false) === isLikeNode(entry));
}

type RunFields = 'script' | 'rules' | 'options' | 'digest' | 'decisions' | 'marks';
type Metadata = Omit<SavedFailure, RunFields | 'removedNodes'>;

/**
 * Adds a shrunk (minimized) run to the metadata. The file format stores `inputCount` as `decisions`
 * and `eventHashes` as `marks`.
 */
export function withShrunkRun(
  { isUnshrunk: _, ...metadata }: Metadata,
  shrunk: ShrunkRun,
): SavedFailure {
  const { script, rules, options, run, inputCount, eventHashes, end } = shrunk;
  const isShrinkingDeferred = end === 'put-off';
  return {
    ...metadata,
    rules,
    options,
    digest: run.digest,
    decisions: inputCount,
    marks: eventHashes,
    removedNodes: [],
    ...(isShrinkingDeferred && { isUnshrunk: true }),
    ...(end === 'not-possible' && { isWholeRun: true }),
    script,
  };
}

export function createSavedFailure(
  result: Result,
  { lab, entry, base: requestedBase, suite }: GradedProgram,
): SavedFailure | undefined {
  const { shrunkRun: shrunk, seed, cases, violation } = result.failure ?? {};
  if (!shrunk || !violation || !seed || result.verdict !== 'fail') return undefined;
  const { id: scenario, title, note, points, base = requestedBase } = result;
  const program = { entry: displayPath(entry), ...(base !== undefined && { base }) };
  const metadata = { lab: lab.id, scenario, title, note, points, seed, ...program };
  const origin = {
    ...(cases && { cases }),
    ...(suite && { suite: displayPath(suite.folder) }),
    ...(isLikeNode(entry) && { isLikeNode: true }),
  };
  return withShrunkRun({ ...metadata, ...origin, rule: violation.rule }, shrunk);
}

/** Replaces a saved failure with its shrunk version, unless the file has changed meanwhile. */
export function replaceSavedFailure(old: SavedFailure, shrunk: SavedFailure): void {
  // The scenario ID may come from an untrusted file, so strip any directories.
  const file = savedFailureFile(path.basename(old.scenario), old.suite);
  try {
    const { digest, entry, base } = readSavedFailure(file, []);
    const isSame = digest === old.digest && entry === old.entry && base === old.base;
    if (isSame) writeAtomically(file, serializeSavedFailure(shrunk));
  } catch {
    // The next replay will shrink the failure again.
  }
}

/** Failures from `npm run explore` are saved separately, because grading doesn't repeat them. */
export const EXPLORED_FOLDER = path.join(GRADES_FOLDER, 'explored');

/** Saves a failure found by exploration, and adds the file's path to the result. */
export function saveExploredFailure(
  result: Result,
  program: GradedProgram,
  folder = EXPLORED_FOLDER,
): Result {
  const saved = createSavedFailure(result, program);
  if (!result.failure || !saved) return result;
  const file = path.join(folder, `${result.id}.json`);
  if (!prepareToOverwrite(file, checkSavedFailure)) return result;
  writeAtomically(file, serializeSavedFailure(saved));
  return { ...result, failure: { ...result.failure, savedPath: displayPath(file) } };
}

/** A *second look* runs extra seeds. Its failures are kept even if the default seeds pass. */
const SECOND_LOOK_FOLDER = path.join(GRADES_FOLDER, 'found');
const secondLookFile = (id: string): string => path.join(SECOND_LOOK_FOLDER, `${id}.json`);

/** Saves a second-look failure. If writing fails, the result still has its replay command. */
export function saveSecondLookFailure(result: Result, program: GradedProgram): Result {
  try {
    return saveExploredFailure(result, program, SECOND_LOOK_FOLDER);
  } catch {
    return result;
  }
}

/** Returns the seed of each of this program's second-look failures, by scenario ID. */
export function readSecondLookSeeds({ lab, entry }: GradedProgram): Record<string, number> {
  const parse = (text: string): SavedFailure => parseStoredFailure(text, [lab]);
  const failures = allScenarioIds(lab).flatMap((id) => readStored(secondLookFile(id), parse) ?? []);
  const matching = failures.filter((saved) => saved.entry === displayPath(entry));
  return Object.fromEntries(matching.map(({ scenario, seed }) => [scenario, seed.number]));
}

export function deleteSecondLookFailures(program: GradedProgram, parts: readonly string[]): void {
  const seeds = readSecondLookSeeds(program);
  for (const { scenarios, unscored } of program.lab.parts.filter(({ id }) => parts.includes(id)))
    for (const id of [...scenarios, ...unscored].filter((key) => key in seeds))
      fs.rmSync(secondLookFile(id), { force: true });
}

/**
 * Saves each failure and adds its path to the result. Deletes saved failures that are now fixed.
 * @throws any file system error
 */
export function saveFailures(results: readonly Result[], program: GradedProgram): Result[] {
  return results.map((result) => {
    const file = savedFailureFile(result.id, suitePath(program));
    if (!prepareToOverwrite(file, checkSavedFailure)) return result;
    const saved = createSavedFailure(result, program);
    if (!result.failure || !saved) {
      const graded = { ...program, base: result.base ?? program.base };
      const isFixed =
        result.verdict === 'pass' && loadSavedFailures(graded, [result.id]).length > 0;
      if (isFixed) fs.rmSync(file, { force: true });
      return result;
    }
    writeAtomically(file, serializeSavedFailure(saved));
    return { ...result, failure: { ...result.failure, savedPath: displayPath(file) } };
  });
}
