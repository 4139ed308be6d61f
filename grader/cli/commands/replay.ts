import fs from 'node:fs';
import path from 'node:path';
import { describeEvent, nodesInTrace, type TimelineOptions } from '#harness';
import { readSingleName } from '../args/args.ts';
import {
  listGradedLabs,
  loadTypedSuite,
  readHandoutDefaults,
  resolveAssignment,
  type Assignment,
} from '../args/assignment.ts';
import { restoreLikeNode, suggestLikeNode } from '../args/like-node-entry.ts';
import { findTypedEntry } from '../args/typed-entry.ts';
import { requestedBase, resolveTypedPath } from '../args/typed-path.ts';
import { describeUnscored, findScenario, listScenarioIds } from '../args/typed-scenario.ts';
import { UsageError } from '../../engine/base/usage-error.ts';
import { ATTACH_HELP, DEBUG_PORT, assertPortFree } from '../terminal/inspector.ts';
import {
  SavedFailureError,
  readSavedFailure,
  type SavedFailure,
} from '../../engine/saved/failure-format.ts';
import { finishGrade, grade, studentEntry } from '../../engine/grade.ts';
import { readLastReport } from '../../engine/saved/grade-reports.ts';
import { describeCourseChange } from '../../engine/saved/course-release.ts';
import {
  createSavedFailure,
  loadSavedFailures,
  SUITE_FAILURES_FOLDER,
} from '../../engine/saved/saved-failures.ts';
import { resolveDisplayPath } from '../../engine/paths.ts';
import { suiteFlag } from '../../engine/programs/program-flags.ts';
import { requireReferences } from '../../engine/suites/references.ts';
import { TERMINATION_RULE } from '../../engine/grading/verdict.ts';
import { loadKit } from '../../labs/run-scenario.ts';
import { stepProgress, type Verdict } from '../../engine/grading/score.ts';
import { shrinkSavedFailure } from '../../engine/shrink/shrink-saved-failure.ts';
import { loadSuite, openSuitePool, type CustomSuite } from '../../engine/suites/load-suite.ts';
import { locateSuiteError } from '../../engine/suites/suite-mistakes.ts';
import type { LabKit } from '../../kit/lab-kit.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import type { DependencySource } from '../../engine/programs/dependency-labs.ts';
import { BundleError } from '../../engine/loader/bundle-submission.ts';
import { findNearest } from '../args/did-you-mean.ts';
import type { ReplayDivergence, RunWithTrace, Seed } from '../../engine/host/protocol.ts';
import {
  savedEntryFile,
  replayFailure,
  replayScenario,
  type ReplayReport,
  type ReplayOptions,
} from '../../engine/replay.ts';
import { notStartedLines } from '../../formats/text/next-step.ts';
import { describeNoCode, proofCodeLines, windowCodeLines } from '../../formats/text/code-lines.ts';
import { failureLines } from '../../formats/text/failure-lines.ts';
import { missingPrintLines, splitPrints } from '../../formats/text/print-lines.ts';
import { runTimelineLines } from '../../formats/text/run-timeline.ts';
import { detectStyle, wrapText, type TerminalStyle } from '../../formats/text/terminal-style.ts';
import { saveOfficialFailure } from '../terminal/save-official-failure.ts';
import { showRunPage } from '../terminal/run-page.ts';
import { buildErrorLines } from '../../formats/text/source-error-lines.ts';
import { createPrinter } from '../terminal/printer.ts';
import { stepOfFailure } from '../../engine/grading/order-failures.ts';
import type { CommandLine, Flags } from './declarations/index.ts';
import { deriveSeed, type SeedSource } from '../../engine/base/salt.ts';
import { shrinkSeed } from '../../engine/shrink/shrink-seed.ts';

type FailedRun = {
  readonly number?: number | undefined;
  readonly digest?: string;
  readonly base?: DependencySource;
  readonly release?: string | undefined;
};

/** Looks up the scenario's failing seed in the last report, along with that run's `--base`. */
function findLastFailedRun(lab: Lab, id: string): FailedRun {
  const { scenarios = [], base, course: release } = readLastReport(lab) ?? {};
  const { number, digest } = scenarios.find((one) => one.id === id)?.failure?.seed ?? {};
  return { number, release, ...(digest !== undefined && { digest }), ...(base && { base }) };
}

/** The run to replay, resolved from the command line. */
type ReplayRequest = {
  readonly id: string;
  readonly lab: Lab;
  readonly seed: Seed;
  readonly options: ReplayOptions;
  /** The expected digest of this run, if one is known, and where it comes from. */
  readonly known:
    | { readonly digest: string; readonly by: string; readonly release: string | undefined }
    | undefined;
  readonly savedFailure?: SavedFailure;
  /** Whether this run was saved for `npm run hint` to use. */
  readonly hasHints?: boolean;
  run(): Promise<ReplayReport>;
};

const isSavedSuiteFailure = (word: string): boolean =>
  resolveTypedPath(word).startsWith(SUITE_FAILURES_FOLDER + path.sep);

/** @throws UsageError */
function loadSavedFailure(word: string): { readonly saved: SavedFailure; readonly file: string } {
  const places = [word, path.join('.grades/failures', word)].map(resolveTypedPath);
  const file = places.find((place) => fs.existsSync(place));
  if (file === undefined) {
    const id = path.basename(word, '.json');
    const isScenario =
      !isSavedSuiteFailure(word) && findScenario(id) !== undefined;
    const again = isScenario ? ` To run its scenario: npm run replay ${id}` : '';
    throw new UsageError(
      `There is no file ${word}. A saved failure is deleted once its scenario passes.${again}`,
    );
  }
  try {
    return { saved: readSavedFailure(file, LABS), file };
  } catch (error) {
    throw error instanceof SavedFailureError ? new UsageError(error.message) : error;
  }
}

const readSeedSource = ({ salt, 'seed-key': seedKey }: Flags<'replay'>): SeedSource => ({
  salt,
  seedKey,
});

function readRunFlags(
  flags: Flags<'replay'>,
): Pick<ReplayOptions, 'inspect' | 'recordingScope' | 'to'> {
  const isWhole = flags.code || flags.open;
  const inspect = flags.inspect ? DEBUG_PORT : undefined;
  return { inspect, recordingScope: isWhole ? 'whole' : 'proof', to: flags.to };
}

/**
 * Returns the suite folder for a saved failure. Suites aren't sandboxed, so we don't trust the path
 * in a failure file that may have come from someone else. In that case, the user must pass
 * `--suites`, unless the path points to the handout's default suite.
 */
function findSuiteFolder(word: string, suite: string, typed: string | undefined): string {
  if (typed !== undefined) return resolveTypedPath(typed);
  const folder = resolveDisplayPath(suite);
  const isDefault = LABS.some((lab) => readHandoutDefaults(lab).suiteFolder === folder);
  if ((isDefault || isSavedSuiteFailure(word)) && fs.existsSync(folder)) return folder;
  throw new UsageError(
    `This failure comes from a suite. Pass its folder: npm run replay ${word} -- --suites DIR`,
  );
}

/**
 * Loads a saved failure's suite, or returns undefined for a built-in scenario.
 * @throws UsageError if the suite can't be loaded, or `--suites` was given for a built-in scenario.
 *   It also throws if the suite no longer has the scenario or the violated rule, because replaying
 *   anyway would wrongly suggest that the bug is fixed.
 */
async function loadSuiteOfFailure(
  word: string,
  { suite: place, lab, scenario, rule }: SavedFailure,
  { suites: typed }: Flags<'replay'>,
): Promise<CustomSuite | undefined> {
  if (place === undefined && typed)
    throw new UsageError(
      'This failure comes from a built-in scenario, not a suite. Leave out --suites.',
    );
  if (place === undefined) return undefined;
  const suite = await loadSuite(findSuiteFolder(word, place, typed), LABS);
  const entry = suite.entries.find(({ id }) => id === scenario && suite.lab.id === lab);
  if (entry?.loadError) throw new UsageError(entry.loadError);
  const hasRule = rule === TERMINATION_RULE || suite.kit.rules.rules.some(({ id }) => id === rule);
  if (entry && hasRule) return suite;
  throw new UsageError(
    `The suite no longer has ${entry ? `the rule ${rule}` : `the scenario ${scenario}`}. ` +
      `Grade again: npm run grade ${suite.lab.id} -- ${suiteFlag(suite.folder)}`,
  );
}

async function requestSavedReplay(word: string, flags: Flags<'replay'>): Promise<ReplayRequest> {
  const { saved, file } = loadSavedFailure(word);
  const lab = LABS.find(({ id }) => id === saved.lab);
  if (!lab)
    throw new UsageError(`${word} belongs to ${saved.lab}, but this course has no such lab.`);
  const other = await findTypedEntry(lab, flags);
  await restoreLikeNode(saved, file, other);
  const suite = await loadSuiteOfFailure(word, saved, flags);
  const savedFailure = await shrinkSavedFailure(saved, lab, suite);
  const [reference] = suite && flags.solution ? requireReferences(suite) : [];
  const entry = reference?.entry ?? other ?? savedEntryFile(savedFailure);
  const base = requestedBase(lab, flags) ?? (other ? undefined : savedFailure.base);
  const { scenario: id, seed, digest } = savedFailure;
  const options = { lab, suite, entry, base, ...readRunFlags(flags) };
  const run = () => replayFailure(savedFailure, options);
  const known = { digest, by: 'the saved failure', release: savedFailure.release };
  const savedSeed = { number: seed.number, seed: seed.text };
  return { id, lab, seed: savedSeed, options, known, savedFailure, run };
}

/**
 * Finds the assignment that contains a scenario. Falls back to the built-in tests, so that a
 * scenario can be replayed even if the handout's suite omits it.
 * @throws UsageError
 */
async function findAssignment(id: string, flags: Flags<'replay'>): Promise<Assignment> {
  const suite = await loadTypedSuite(flags);
  const labs = listGradedLabs(flags, suite);
  const scenario = findScenario(id, labs);
  if (scenario?.kind === 'graded') return resolveAssignment({ lab: scenario.lab }, flags, suite);
  if (scenario && !suite)
    return resolveAssignment({ lab: scenario.lab }, { ...flags, 'no-suites': true });
  if (scenario?.kind === 'unscored') throw new UsageError(describeUnscored(scenario));
  throw new UsageError(describeUnknownScenario(id, listScenarioIds(labs)));
}

async function requestScenarioReplay(id: string, flags: Flags<'replay'>): Promise<ReplayRequest> {
  const { target, suite, hasDefaultTests } = await findAssignment(id, flags);
  const { lab } = target;
  const [reference] = suite && flags.solution ? requireReferences(suite) : [];
  const other = reference?.entry ?? (await findTypedEntry(lab, flags));
  const entry = other ?? studentEntry(lab);
  const last = hasDefaultTests ? findLastFailedRun(lab, id) : {};
  const base = requestedBase(lab, flags) ?? (other || flags['seed-key'] ? undefined : last.base);
  const program = { lab, suite, entry, base };
  const number = flags.seed ?? last.number ?? (await findFailingSeed(id, program, flags.salt)) ?? 1;
  const reported =
    !other && !flags.salt && !flags['seed-key'] && last.number === number && last.base === base;
  const known = reported && last.digest !== undefined ? last.digest : undefined;
  const seed = { number, seed: deriveSeed(id, number, readSeedSource(flags)) };
  const options = { ...program, ...readRunFlags(flags) };
  const run = () => replayScenario(id, seed, options);
  return {
    id,
    lab,
    seed,
    options,
    known: known ? { digest: known, by: 'the last report', release: last.release } : undefined,
    run,
  };
}

/**
 * Grades a suite's scenario to find its first failing seed. If none fails, falls back to a saved
 * failure, which may come from a run with more seeds.
 */
async function findFailingSeed(
  id: string,
  { lab, suite, entry, base }: Pick<ReplayOptions, 'lab' | 'suite' | 'entry' | 'base'>,
  salt: string | undefined,
): Promise<number | undefined> {
  if (!suite) return undefined;
  const pool = openSuitePool(suite);
  try {
    const { rows } = await finishGrade(
      grade({ target: { lab }, only: id, entry, base, salt }, pool),
    );
    return (
      rows[0]?.failure?.seed?.number ??
      loadSavedFailures({ lab, suite, entry, base }, [id])[0]?.seed.number
    );
  } finally {
    pool.workers.end();
  }
}

/** Shrinks a failure from an official grade, so that the replay matches the run in the report. */
async function shrinkOfficialRun(
  request: ReplayRequest,
  key: string | undefined,
): Promise<ReplayRequest> {
  if (key === undefined || request.savedFailure) return request;
  const { id, seed, options } = request;
  const graded = await shrinkSeed(id, seed.number, key, options);
  const hasHints = await saveOfficialFailure(graded, options);
  const [row] = graded.rows;
  const savedFailure = row && createSavedFailure(row, { ...options, base: options.base });
  if (!savedFailure) return { ...request, hasHints };
  return { ...request, hasHints, savedFailure, run: () => replayFailure(savedFailure, options) };
}

function describeUnknownScenario(id: string, ids: readonly string[]): string {
  const which = findNearest(id, ids) ?? ids[0];
  const none = id ? `There is no scenario "${id}". ` : '';
  const what = 'Pass a scenario ID or a saved failure';
  return `${none}${what}: npm run replay ${which}`;
}

/** @throws UsageError */
function assertNodesExist(known: readonly string[], asked: readonly string[]): void {
  const unknown = asked.find((node) => !known.includes(node));
  if (unknown === undefined) return;
  const none = `There is no node ${unknown} in this run. Its nodes: ${known.join(', ')}.`;
  const each = unknown.includes(',') ? ' Repeat the flag for each node: --node a --node b.' : '';
  throw new UsageError(none + each);
}

/** The time range and the nodes to show. */
type TimelineView = Pick<TimelineOptions, 'from' | 'to' | 'nodes'>;

/** @throws UsageError */
function readView({ node, from, to }: Flags<'replay'>): TimelineView {
  if (from !== undefined && to !== undefined && from > to)
    throw new UsageError(`--from ${from} is later than --to ${to}, so the range is empty.`);
  return {
    ...(from !== undefined && { from }),
    ...(to !== undefined && { to }),
    ...(node && { nodes: node }),
  };
}

/** Renders the requested time range. Defaults to the events around the violation, if any. */
function timelineLines(
  trace: Pick<RunWithTrace, 'tail'> & Partial<RunWithTrace>,
  { savedFailure }: ReplayRequest,
  view: TimelineView,
  form: 'diagram' | 'list',
  kit: LabKit,
  { width, unicode, isPiped = false }: TerminalStyle,
): string[] {
  const at = trace.run?.violation?.at;
  const whole = view.from !== undefined || view.to !== undefined || at === undefined;
  const around = whole ? {} : { around: { at, before: 40, after: 4 } };
  // Don't collapse repeated events in a run that was stopped, since they show where it got stuck.
  const labels = {
    ...kit.labels,
    ...((!trace.run || trace.run.stretch) && { foldsRepeats: false }),
  };
  const prints = { showsWholeTexts: true, showsAllPrints: true, keepsLinesWhole: isPiped };
  const options = { width, unicode, ...prints, ...labels, ...view, ...around };
  // Failures saved by older releases may have had nodes removed during shrinking.
  const removed = savedFailure?.removedNodes.join(', ');
  const notice = removed ? wrapText(`This saved run leaves out ${removed}.`, width) : [];
  const run = { ...trace, tail: splitPrints(trace.tail) };
  return [...notice, ...runTimelineLines(run, options, form), ''];
}

/**
 * Renders the code that ran in the requested time range. Defaults to the code behind the events
 * that prove the violation.
 */
function codeLines(
  { recording, whyNoRecording, trace }: ReplayReport,
  view: TimelineView,
  style: TerminalStyle,
): string[] {
  if (!recording) return wrapText(describeNoCode(whyNoRecording), style.width);
  const violation = Object.keys(view).length === 0 ? trace?.run.violation : undefined;
  const lines = violation
    ? proofCodeLines(recording, violation, style)
    : windowCodeLines(recording, view, style);
  return [style.bold('The code that ran'), ...lines];
}

function describeOtherRun({ by, release }: NonNullable<ReplayRequest['known']>): string[] {
  const change = describeCourseChange(release);
  const other = `This run differs from the one in ${by}`;
  return change ? [`${other}.`, change] : [`${other}, because the code has changed.`];
}

/** Warns if this isn't the expected run. With `--verbose`, also prints its digest. */
function runLines(
  { run, eventCount }: NonNullable<ReplayReport['trace']>,
  { known }: ReplayRequest,
  isVerbose: boolean,
): string[] {
  const isOther = known !== undefined && !run.isCut && run.digest !== known.digest;
  const time = `${Number(run.at.toFixed(3))} ms of virtual time`;
  return [
    ...(isOther ? describeOtherRun(known) : []),
    ...(isVerbose ? [`digest ${run.digest}, ${eventCount} trace events, ${time}`] : []),
  ];
}

/** Where a run diverged from its saved failure. */
function divergenceLines(
  detour: ReplayDivergence,
  { decisions }: SavedFailure,
  kit: LabKit,
  width: number,
): string[] {
  const { event, one, after } = detour;
  const last = after ? `, which was "${describeEvent(after, kit.labels)}"` : '';
  const now = one ? `at ${one.at} ms ${describeEvent(one, kit.labels)}` : 'nothing more happens';
  return wrapText(
    `The run differs from the recorded one after decision ${detour.inputCount} of ` +
      `${decisions}${last}. Event ${event} is now different: ${now}.`,
    width,
  );
}

function conclusionLines(
  wanted: ReplayRequest,
  replayed: ReplayReport,
  kit: LabKit,
  style: TerminalStyle,
): string[] {
  const { id, lab, seed, savedFailure, hasHints = false } = wanted;
  const { replay } = replayed;
  const { suite } = wanted.options;
  const row = suite ? locateSuiteError(replayed.row, suite) : replayed.row;
  const step = stepOfFailure(row, stepProgress(lab, [row]), kit);
  const passed = savedFailure
    ? `fixed: the saved run of seed ${seed.number} no longer breaks ${savedFailure.rule}`
    : `seed ${seed.number} passes: ${row.title}`;
  if (row.verdict === 'pass' && replayed.trace?.run.isCut)
    return wrapText(
      `This run is long, so --to stopped it at ${wanted.options.to} ms. No rule was broken up to ` +
        'that point. To get a verdict, leave out --to.',
      style.width,
    );
  // A matching digest means it's the same failure, even if the traces diverge. The failure may have
  // been saved by a release that traced different probes.
  const isSameFailure =
    row.verdict === 'fail' && replayed.trace?.run.digest === savedFailure?.digest;
  return [
    ...(row.verdict === 'pass'
      ? [`${style.green(`✓ ${id}`)}  ${passed}`]
      : row.verdict === 'not-started'
        ? notStartedLines(row, lab)
        : failureLines(
            { row, step, otherCount: 0, hasShownPrints: true, hasHints },
            kit,
            style,
            'explained',
          )),
    ...(savedFailure && replay?.divergence && !isSameFailure
      ? divergenceLines(replay.divergence, savedFailure, kit, style.width)
      : []),
  ];
}

/**
 * A `vacuous` run exits with 0. It violated no rule, and a single seed can't be expected to trigger
 * the case that the scenario tests.
 */
const EXIT_CODES: Partial<Record<Verdict, number>> = { pass: 0, vacuous: 0, broken: 2 };

/** `npm run replay ID | FILE` reproduces a run and prints its timeline. */
export async function replayCommand({ words, flags }: CommandLine<'replay'>): Promise<number> {
  const word = readSingleName('replay', words, listScenarioIds()) ?? '';
  const view = readView(flags);
  const kept = word.endsWith('.json');
  const asked = await (kept ? requestSavedReplay : requestScenarioReplay)(word, flags);
  const wanted = await shrinkOfficialRun(asked, flags['seed-key']);
  const style = detectStyle();
  const print = createPrinter(style);
  if (flags.inspect) {
    await assertPortFree(DEBUG_PORT);
    print(...ATTACH_HELP);
  }
  try {
    const replayed = await wanted.run();
    const kit = wanted.options.suite?.kit ?? (await loadKit(wanted.lab.id));
    const { row } = replayed;
    // Unclaimed and unstarted steps have no run to show.
    const trace = row.unclaimed || row.isEdited === false ? undefined : replayed.trace;
    const tail = row.failure?.eventsBeforeKill;
    const drawn = trace ?? (tail && { tail });
    if (trace && !trace.run.stretch) assertNodesExist(nodesInTrace(trace.tail), view.nodes ?? []);
    if (drawn) {
      // Print one line at a time, because spreading a long timeline could overflow the stack.
      for (const line of timelineLines(
        drawn,
        wanted,
        view,
        flags.list ? 'list' : 'diagram',
        kit,
        style,
      ))
        print(line);
      // Print the warning to stderr, so that it's still visible if the output is piped to `grep`.
      createPrinter(style, console.error)(...missingPrintLines(drawn.tail, row.failure, style));
    }
    if (trace && flags.code) print(...codeLines(replayed, view, style), '');
    print(...conclusionLines(wanted, replayed, kit, style));
    if (trace) print(...runLines(trace, wanted, flags.verbose ?? false).map(style.dim));
    const shown = { ...wanted, savedFailure: wanted.savedFailure, report: replayed };
    if (flags.open) print(...(await showRunPage(shown, kit)));
    return EXIT_CODES[row.verdict] ?? 1;
  } catch (error) {
    if (!(error instanceof BundleError)) throw error;
    print(...buildErrorLines(error.messages, error.sourceErrors, style));
    print(...(await suggestLikeNode(wanted.lab, wanted.options.entry)));
    return 1;
  }
}
