/** Decides which tests a command runs, so that all commands grade an assignment in the same way. */
import fs from 'node:fs';
import path from 'node:path';
import { UsageError } from '../../util/usage-error.ts';
import { findDefaultSuite } from '../../course/install/handout.ts';
import { ROOT } from '../../course/paths.ts';
import { loadSuite, type CustomSuite } from '../../suites/load-suite.ts';
import type { GradeTarget } from '../../kit/manifest.ts';
import { ASSIGNED_LABS, LABS, toAssignedLab, type Lab } from '../../labs/index.ts';
import type { Flags } from '../declarations/index.ts';
import { resolveTypedPath } from './typed-path.ts';

type Settings = Pick<Flags<'grade'>, 'only' | 'seeds' | 'salt' | 'base'>;
type SuiteFlags = Pick<Flags<'grade'>, 'suites' | 'no-suites'>;

/** Everything that determines a score, apart from the program. */
export type Assignment<Target extends GradeTarget = GradeTarget> = {
  /** The lab and parts to grade. If a suite is used, their scenario lists come from the suite. */
  readonly target: Target;
  readonly settings: Settings;
  readonly suite: CustomSuite | undefined;
  /** False if a flag selected tests other than the default ones. */
  readonly hasDefaultTests: boolean;
};

/** The defaults for omitted flags, which come from a handout or a grade table. */
export type AssignmentDefaults = {
  readonly suiteFolder?: string | undefined;
  readonly salt?: string | undefined;
};

export function readHandoutDefaults(lab: Lab): AssignmentDefaults {
  const suite = findDefaultSuite(lab);
  return { suiteFolder: suite && path.join(ROOT, 'suites', suite.name) };
}

/** Lists the labs whose scenarios a command line can name. */
export const listGradedLabs = (flags: SuiteFlags, typedSuite?: CustomSuite): readonly Lab[] =>
  typedSuite ? [typedSuite.lab] : flags['no-suites'] ? LABS : ASSIGNED_LABS;

/**
 * Loads the suite that `--suites` names. Call this before interpreting the other arguments, which
 * may refer to the suite.
 * @throws UsageError
 */
export const loadTypedSuite = async ({ suites }: SuiteFlags): Promise<CustomSuite | undefined> =>
  suites === undefined ? undefined : loadSuite(resolveTypedPath(suites), LABS);

const isSuiteIn = (suite: CustomSuite, folder: string | undefined): boolean =>
  folder !== undefined && fs.existsSync(folder) && fs.realpathSync(folder) === suite.folder;

/** Replaces the target's lab and part with the suite's versions of them. @throws UsageError */
function applySuite<Target extends GradeTarget>(target: Target, lab: Lab, folder: string): Target {
  if (target.lab.id !== lab.id)
    throw new UsageError(`The suite is for ${lab.id}, not for ${target.lab.id}: ${folder}`);
  const part = lab.parts.find(({ id }) => id === target.part?.id);
  const empty = lab.parts.find(
    (one) => one.scenarios.length === 0 && (one === part || target.pieces?.includes(one.id)),
  );
  if (empty) throw new UsageError(`The suite has no scenarios for part ${empty.id}.`);
  return { ...target, lab, ...(part && { part }) };
}

/**
 * Combines the flags with the defaults. A flag always wins.
 * @param typedSuite the result of `loadTypedSuite`
 * @throws UsageError
 */
export async function resolveAssignment<Target extends GradeTarget>(
  target: Target,
  flags: Settings & SuiteFlags,
  typedSuite?: CustomSuite,
  { suiteFolder, salt }: AssignmentDefaults = readHandoutDefaults(target.lab),
): Promise<Assignment<Target>> {
  const usesDefault = suiteFolder !== undefined && !typedSuite && !flags['no-suites'];
  const suite = usesDefault ? await loadSuite(suiteFolder, LABS) : typedSuite;
  const settings = { ...(salt && { salt }), ...flags };
  if (!suite) return { target, settings, suite, hasDefaultTests: suiteFolder === undefined };
  const hasDefaultTests = isSuiteIn(suite, suiteFolder);
  const { ungradedSteps } = toAssignedLab(suite.lab);
  const lab = hasDefaultTests && ungradedSteps ? { ...suite.lab, ungradedSteps } : suite.lab;
  const folder = flags.suites ?? suite.folder;
  return { target: applySuite(target, lab, folder), settings, suite, hasDefaultTests };
}
