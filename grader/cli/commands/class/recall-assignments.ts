/** Reuses the suite and salt from a column's previous run, and reports other flags that changed. */
import path from 'node:path';
import { readVersions } from '../../../class/grading/course-version.ts';
import type { GradeSettings } from '../../../class/grading/grade-job.ts';
import type { Journal } from '../../../class/grading/journal.ts';
import type { Roster } from '../../../class/people/roster.ts';
import { quote } from '../../../class/submission/items.ts';
import { showKey } from '../../../class/tables/cells.ts';
import type { ClassFiles } from '../../../class/tables/class-files.ts';
import { locateColumns } from '../../../class/term/follow-columns.ts';
import {
  hashVersion,
  isFromSuite,
  isTargetName,
  listGradeItems,
  makeNameUnique,
  nameTarget,
  suggestName,
  type GradeItem,
} from '../../../class/term/grade-items.ts';
import {
  digestOf,
  type LatePolicy,
  type Ledger,
  type SavedSuite,
} from '../../../class/term/ledger.ts';
import { relativeToTable } from '../../../class/term/open-session.ts';
import { normalizeLineEnds } from '../../../engine/base/normalize-line-ends.ts';
import { UsageError } from '../../../engine/base/usage-error.ts';
import type { CustomSuite } from '../../../engine/suites/load-suite.ts';
import { readVersionedInputs } from '../../../engine/suites/outside-inputs.ts';
import { readSuiteFiles } from '../../../engine/suites/suite-files.ts';
import type { GradeTarget } from '../../../kit/manifest.ts';
import { loadTypedSuite, readHandoutDefaults, resolveAssignment } from '../../args/assignment.ts';
import { assertScenarioIsGraded } from '../../args/typed-scenario.ts';
import { resolveTypedPath } from '../../args/typed-path.ts';
import type { Flags } from '../declarations/index.ts';
import { addLongerTitles, findTypedColumn, requireColumn } from './choose-column.ts';
import {
  findGradeItem,
  findPredecessor,
  isSuiteGone,
  findStrandedSuite,
  locateItem,
  type ItemMatch,
  type ItemQuery,
  type KnownTable,
} from './find-grade-item.ts';
import {
  askAboutLookalikes,
  describeFirstRun,
  describeFlagChanges,
  describeFlags,
  describeSiblings,
  describeSuiteChanges,
  listOmittedFlags,
  showSuite,
} from './describe-flags.ts';
import { assertPieces, readSettings, readTargets } from './read-class-args.ts';

type SavedTable = {
  readonly files: ClassFiles;
  readonly ledger: Ledger | undefined;
  readonly journal: Journal;
  readonly roster: Roster | undefined;
};

async function describeSuite(suite: CustomSuite, savedPath: string): Promise<SavedSuite> {
  const texts = [...(await readSuiteFiles(suite))].map(([file, bytes]) => [
    file,
    normalizeLineEnds(bytes.toString('latin1')),
  ]);
  const custom = suite.entries.filter(({ isBuiltIn }) => !isBuiltIn);
  const scenarios = (custom.length > 0 ? custom : suite.entries).map(({ id }) => id);
  return { path: savedPath, digest: digestOf(JSON.stringify(texts)), scenarios };
}

const ASK_FOR_SUITE =
  "Pass the suite's folder with --suites, or switch to the built-in tests with --no-suites.";

/** Returns the folder of the suite that filled the item's column. @throws UsageError */
function findSuiteFolder(item: GradeItem | undefined, table: KnownTable): string | undefined {
  if (!item?.suite) return undefined;
  if (item.suite.path !== undefined && !isSuiteGone(item, table))
    return path.resolve(table.folder, item.suite.path);
  const problem =
    item.suite.path === undefined
      ? `a suite (as ${item.name}), but the table doesn't record its folder`
      : `${showSuite(item.suite, table)}, but that suite is no longer there`;
  throw new UsageError(
    `${quote(item.column ?? item.name)} was graded with ${problem}. ${ASK_FOR_SUITE}`,
  );
}

/** Matches each column to a grade item, reusing the saved `--column`. @throws UsageError */
function matchItems(
  words: readonly string[],
  flags: Flags<'class'>,
  typed: { readonly suite: CustomSuite | undefined; readonly saved: SavedSuite | undefined },
  table: KnownTable,
): {
  title: string | undefined;
  column: number | undefined;
  skipped: string[];
  matches: ItemMatch[];
} {
  const { only } = readSettings(flags);
  const suiteName = typed.suite && path.basename(typed.suite.folder);
  const match = (target: GradeTarget, column?: number): ItemMatch => {
    const names = { target: nameTarget(target, only), name: suggestName(target, only, suiteName) };
    const query: ItemQuery = { lab: target.lab.id, ...names, column, suite: typed.saved };
    const item = findGradeItem(query, table);
    return { target, query, item, previous: findPredecessor(query, table) ?? item };
  };
  let [targets, title] = [readTargets(words, flags, typed.suite?.lab), flags.column];
  let column: number | undefined;
  if (title !== undefined) {
    const [target, other] = targets;
    if (!target || other)
      throw new UsageError('--column requires a single lab: npm run class -- SUBMISSIONS/ lab3');
    column = findTypedColumn(
      title,
      { lab: target.lab.id, target: nameTarget(target, only) },
      table,
    );
  } else if (table.roster && new Set(targets.map(({ lab }) => lab.id)).size === 1) {
    // A gradebook column holds the total of all requested parts, so look them up as one target.
    const whole = readTargets(words, { ...flags, column: '' }, typed.suite?.lab);
    const item = whole[0] && match(whole[0]).item;
    if (item?.column !== undefined)
      [targets, title, column] = [whole, item.column, requireColumn(item, table.roster, table)];
  }
  // A suite can leave parts out. It's an error only if that leaves nothing to grade.
  const tested = targets.filter(
    ({ part }) => typed.suite?.lab.parts.find(({ id }) => id === part?.id)?.scenarios.length !== 0,
  );
  const graded = tested.length > 0 ? tested : targets;
  const skipped = targets
    .filter((target) => !graded.includes(target))
    .map((target) => `The suite has no scenarios for ${nameTarget(target)}, so it was skipped.`);
  const matches = graded.map((target) => match(target, column));
  return { title, column, skipped, matches };
}

/** Finds the suite that a run without `--suites` reuses. @throws UsageError */
function recallSuiteFolder(
  matches: readonly ItemMatch[],
  table: KnownTable,
  { ledger, journal }: SavedTable,
): string | undefined {
  // If there is no ledger, check the journal to see whether the last run used a suite.
  const last = ledger ? undefined : journal.lines.at(-1);
  const isAffected = ({ query }: ItemMatch): boolean =>
    query.column !== undefined || query.name === last?.column;
  if (last && isFromSuite(last) && matches.some(isAffected))
    throw new UsageError(`This table was last graded with a suite. ${ASK_FOR_SUITE}`);
  const stranded = matches[0] && findStrandedSuite(matches[0], table);
  if (stranded)
    throw new UsageError(
      `This column is new, and ${quote(stranded.column ?? stranded.name)} was graded with ` +
        `${showSuite(stranded.suite, table)}. ${ASK_FOR_SUITE}`,
    );
  const folders = matches.map(({ previous, target }) =>
    previous ? findSuiteFolder(previous, table) : readHandoutDefaults(target.lab).suiteFolder,
  );
  if (new Set(folders).size <= 1) return folders[0];
  const { target } = matches[folders.findIndex(Boolean)]?.query ?? {};
  throw new UsageError(
    `${target} has its own suite, so grade it separately: npm run class -- SUBMISSIONS/ ${target}`,
  );
}

/** Chooses a column's name, and the aliases that the decisions file can use for the column. */
function nameColumn(
  { target, query, item }: ItemMatch,
  suite: CustomSuite | undefined,
  { items }: KnownTable,
) {
  const usual = suggestName(target, undefined, suite && path.basename(suite.folder));
  const name = item?.name ?? makeNameUnique(query.name, query.lab, items);
  // A run with `--only` previews the lab's grades, so the lab's decisions apply to it too.
  const isTrial = query.target !== nameTarget(target);
  const aliases = [...new Set([...(item?.aliases ?? []), usual])].filter(
    (alias) => isTrial || !items.some((other) => other.name === alias),
  );
  return { ...target, item, name, aliases };
}

const LEGACY_SEEDS =
  "This column keeps its seeds from before version 1.5.0, which students can't replay. To change " +
  'that, regrade it with a new --salt.';

const UNKNOWN_SEEDS =
  'This table has no ledger. If its grades are from before version 1.5.0, the same salt now ' +
  'selects different seeds. To give everyone the same seeds, regrade every download.';

function describeSeeds(
  { salt, seedKey }: GradeSettings,
  { ledger, journal }: SavedTable,
): string[] {
  if (seedKey) return [LEGACY_SEEDS];
  return salt && !ledger && journal.lines.length > 0 ? [UNKNOWN_SEEDS] : [];
}

/**
 * Version 1.5.0 changed how seeds are derived from a salt, but a column's seeds must not change
 * mid-term. If an older version graded the column with the same salt, this keeps the old seeds.
 */
function keepLegacySeeds(settings: GradeSettings, item: GradeItem | undefined): GradeSettings {
  const { salt, ...others } = settings;
  if (!item || !salt) return settings;
  const legacySalt = item.aliases ? item.legacySalt : (item.flags ?? settings).salt;
  return salt === legacySalt ? { ...others, seedKey: salt } : settings;
}

const listReviewItems = (
  matches: readonly ItemMatch[],
  typed: Flags<'class'>,
  table: KnownTable,
) => ({
  questions: matches.flatMap((match) => askAboutLookalikes(match, table)),
  // A trial run with `--only` often uses fewer seeds on purpose.
  omittedFlags: [
    ...new Set(
      matches.flatMap(({ item, previous }) =>
        listOmittedFlags(typed, isTargetName(previous?.target ?? '') ? previous : item),
      ),
    ),
  ],
});

const describeKnownTable = ({ files, ledger, journal, roster }: SavedTable): KnownTable => ({
  folder: path.dirname(files.table),
  items: listGradeItems(ledger, journal),
  roster,
  lastHeader: ledger?.layout.roster.map(showKey) ?? [],
  pairs: locateColumns(ledger, roster),
});

/** Resolves the assignment of each column that the command asks for. @throws UsageError */
export async function recallAssignments(
  words: readonly string[],
  typed: Flags<'class'>,
  policy: LatePolicy,
  saved: SavedTable,
) {
  const { files, ledger } = saved;
  const table = addLongerTitles(describeKnownTable(saved), typed.column);
  const describe = (suite: CustomSuite | undefined, folder = '') =>
    suite && describeSuite(suite, relativeToTable(files, folder));
  const typedSuite = await loadTypedSuite(typed);
  const typedInfo = await describe(typedSuite, resolveTypedPath(typed.suites ?? ''));
  const given = { suite: typedSuite, saved: typedInfo };
  const { title, column, skipped, matches } = matchItems(words, typed, given, table);
  const previous = matches.find((match) => match.previous)?.previous;
  const defaults = {
    suiteFolder:
      typedSuite || typed['no-suites'] ? undefined : recallSuiteFolder(matches, table, saved),
    salt: (previous?.flags ?? Object.values(ledger?.flags ?? {}).at(-1))?.['salt'],
  };
  const assignments = await Promise.all(
    matches.map(({ target }) => resolveAssignment(target, typed, typedSuite, defaults)),
  );
  const { suite, settings: resolved } = assignments[0] ?? {};
  const asked = matches.map(({ target }) => target);
  await assertPieces(asked, suite);
  const flags = { ...resolved, ...(title !== undefined && { column: title }) };
  const settings = keepLegacySeeds(readSettings(flags), previous);
  if (suite && settings.only !== undefined) assertScenarioIsGraded(suite.lab, settings.only);
  const savedSuite = typedInfo ?? (await describe(suite, defaults.suiteFolder));
  const savedFlags = describeFlags(flags, policy);
  const { course, tests } = readVersions(suite && (await readVersionedInputs(suite)));
  const version = hashVersion(tests, savedFlags);
  const targets = matches.map((match) => nameColumn(match, suite, table));
  const remarks = [
    ...skipped,
    ...describeSeeds(settings, saved),
    ...(previous
      ? describeSuiteChanges(typed, savedSuite, previous, table)
      : [describeFirstRun(savedSuite, savedFlags, table)]),
    ...describeFlagChanges(typed, savedFlags, previous),
    ...new Set(matches.flatMap((match) => describeSiblings(match, savedSuite, table))),
  ];
  const notices = { remarks, ...listReviewItems(matches, typed, table) };
  const gradeColumns = table.items
    .flatMap((item) => locateItem(item, table) ?? [])
    .concat(column ?? []);
  const found = { gradeColumns, items: table.items, targets, title, column, notices };
  return { ...found, suite, settings, course, tests, version, savedSuite, savedFlags };
}

export type RecalledAssignments = Awaited<ReturnType<typeof recallAssignments>>;
