import fs from 'node:fs';
import type { GradeEvent } from '../../engine/parent/score/grade-events.ts';
import type { GradedScenario } from '../../engine/parent/score/score.ts';
import { ASSERTION } from '../../engine/run/verdict.ts';
import { formatCommand } from '../../course/format-command.ts';
import { loadKit } from '../../labs/run-scenario.ts';
import { isInStudentCopy } from '../../course/install/handout.ts';
import { quoteForShell } from '../../util/quote-for-shell.ts';
import { UsageError } from '../../util/usage-error.ts';
import type { GradeTarget, Part } from '../../kit/manifest.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { visibilityOf } from '../../engine/parent/score/hide-scenarios.ts';
import { listPieces } from '../../engine/parent/scenarios/choose-scenarios.ts';
import type { CustomSuite } from '../../suites/load-suite.ts';
import { readSuite, type SuiteEntry } from '../../engine/parent/scenarios/suite.ts';
import { ReportOutput } from './grade/report-output.ts';
import {
  listGradedLabs,
  loadTypedSuite,
  resolveAssignment,
  type Assignment,
} from '../args/assignment.ts';
import { findScenario, listScenarioIds } from '../args/typed-scenario.ts';
import { findDifference, readEarlierReport, verifyLines } from './grade/verify-report.ts';
import { readSingleName } from '../args/args.ts';
import { LiveReport } from '../terminal/live-report.ts';
import { findFirstSavedFailure } from '../../formats/text/failures.ts';
import { gradeReportLines } from '../../formats/text/grade-report.ts';
import { screenReportLines } from '../../formats/text/screen-report.ts';
import { findNextLab, labLine, totalLines } from '../../formats/text/overview.ts';
import { runGrade, type GradeOutcome } from './grade/run-grade.ts';
import { NOTHING_TO_SHOW, showFailurePage } from '../terminal/run-page.ts';
import { assertHasLab, parseSum, targetNames } from '../args/targets.ts';
import { detectStyle } from '../../formats/text/terminal-style.ts';
import { showSecondLook } from './grade/second-look.ts';
import { readRequest } from './grade/read-request.ts';
import { titleLine } from './grade/title-line.ts';
import { watchTarget } from './session/run-session.ts';
import { isUntouchedLab } from '../../engine/parent/submission/untouched-lab.ts';
import { studentEntry } from '../../course/paths.ts';
import { createPrinter } from '../terminal/printer.ts';
import { isNotStarted } from '../../engine/parent/score/part-state.ts';
import { exitCodeForStartedParts } from './grade/exit-code.ts';
import { trySettingCurrentLab } from './grade/save-grade.ts';
import type { CommandLine, Flags } from '../declarations/index.ts';
import { readProgress, type Progress } from '../../practice/read-progress.ts';
import { computeGradeStatus } from '../../formats/text/finished-grade.ts';

/** Flags that require a single lab. */
const SINGLE_LAB_FLAGS = [
  'entry',
  'base',
  'json',
  'format',
  'output',
  'verify',
  'open',
  'watch',
] as const;

/** Repeats the typed command with a lab that it works for. */
function suggestCommand({ budget, ...flags }: Flags<'grade'>): string {
  const typed = Object.entries({ ...flags, ...(budget && { budget: `${budget / 1000}s` }) }).map(
    ([flag, value]) => (value === true ? `--${flag}` : `--${flag} ${quoteForShell(String(value))}`),
  );
  return formatCommand(`grade ${flags.base ? 'lab4' : 'lab1'}`, typed.join(' '));
}

/** `npm run grade [lab1 | lab1b | lab1b2 | 1b-ghost]` grades labs, a part, a step or a scenario. */
export async function gradeCommand(
  { words, flags }: CommandLine<'grade'>,
  loadedSuite?: CustomSuite,
): Promise<number> {
  const suite = loadedSuite ?? (await loadTypedSuite(flags));
  const labs = listGradedLabs(flags, suite);
  const ids = listScenarioIds(labs);
  const names = [...targetNames(), ...ids];
  const word = readSingleName('grade', words, names) ?? flags.only ?? suite?.lab.id;
  const single = SINGLE_LAB_FLAGS.find((flag) => flags[flag]);
  if (word === undefined && single)
    throw new UsageError(`--${single} needs one lab. For example: ${suggestCommand(flags)}`);
  if (!word) return gradeAll(flags);
  // Accept a scenario ID as an argument, because npm may silently consume `--only`.
  const lab = findScenario(word, labs)?.lab;
  if (lab && !suite && !isInStudentCopy(lab)) assertHasLab(lab);
  const asked = lab ? { ...flags, only: word } : flags;
  const target = lab ? { lab } : parseSum(word, ids);
  const assignment = await resolveAssignment(target, asked, suite);
  return flags.watch ? watchTarget(assignment, asked) : gradeOne(assignment, asked);
}

/**
 * Finds the lab that the student is in, after all labs were graded. If the current lab had no code
 * yet, the student has moved to any lab in which these grades are the first to find some.
 */
function findActiveLab(before: Progress, grades: readonly GradeOutcome[]): Lab | undefined {
  const started = before.labs.filter(({ status }) => status.startedParts.length > 0);
  const wasStarted = (lab: Lab | undefined): boolean =>
    started.some((one) => one.lab.id === lab?.id);
  const current = before.current?.lab;
  if (wasStarted(current)) return current;
  const newlyStarted = grades
    .filter((grade) => computeGradeStatus(grade).startedParts.length > 0)
    .map(({ result }) => result.lab)
    .filter((lab) => !wasStarted(lab));
  return newlyStarted.find(({ id }) => id === current?.id) ?? newlyStarted[0] ?? current;
}

/** Grades every lab except electives that aren't taken, and prints one line for each. */
async function gradeAll(flags: Flags<'grade'>): Promise<number> {
  const style = detectStyle();
  const print = createPrinter(style);
  const grades: GradeOutcome[] = [];
  const before = readProgress();
  const looks: (() => Promise<void>)[] = [];
  for (const lab of LABS.filter(isInStudentCopy)) {
    const assignment = await resolveAssignment({ lab }, flags);
    const request = await readRequest(assignment, flags);
    const entry = request.options.entry ?? studentEntry(lab);
    const isOptional = lab.elective && lab.id !== before.current?.lab.id;
    if (isOptional && (!fs.existsSync(entry) || isUntouchedLab(lab, entry))) continue;
    const live = new LiveReport(style, request.showsEvents);
    const show = (event: GradeEvent): void => live.show(event);
    const started = performance.now();
    const finished = await runGrade(request, show, { isOverview: true });
    const elapsed = performance.now() - started;
    live.clear();
    const { rows, stopped } = finished.result;
    // Reformatting a skeleton makes it look edited, so also check that some step was started.
    if (isOptional && !stopped && rows.every(isNotStarted)) continue;
    grades.push(finished);
    if (finished.completed.length > 0)
      looks.push(() => showSecondLook(request, finished, elapsed, style));
    print(labLine(finished, style));
    if (stopped) break;
  }
  const next = findNextLab(grades, findActiveLab(before, grades));
  print(...totalLines(grades, next, style));
  if (next) trySettingCurrentLab(next);
  // Grading all labs is already slow, so only the last eligible lab gets a second look.
  if (!grades.some(({ result }) => result.stopped)) await looks.at(-1)?.();
  return Math.max(...grades.map(exitCodeForStartedParts));
}

async function gradeOne(assignment: Assignment, flags: Flags<'grade'>): Promise<number> {
  const { target, suite } = assignment;
  const style = detectStyle();
  // The output may replace the report to verify.
  const earlier = flags.verify === undefined ? undefined : readEarlierReport(flags.verify);
  // Open the output first, because reading an upload can crash too.
  const output = await openOutput(target, flags, suite);
  const request = await readRequest(assignment, flags, output, earlier);
  const print = output?.isPrinted ? () => {} : createPrinter(style);
  const live = new LiveReport(
    style,
    !output?.isPrinted && request.showsEvents,
    chooseUrgent(target, flags),
  );
  const kit = suite?.kit ?? (await loadKit(target.lab.id));
  print(titleLine(assignment, flags, style));
  const started = performance.now();
  try {
    const finished = await runGrade(request, (event) => live.show(event, kit));
    live.clear();
    const { result, report } = finished;
    print(
      ...(request.fitsScreen
        ? screenReportLines(finished, kit, style, style.height)
        : gradeReportLines(finished, kit, style, request.isVerbose, 'whole')),
    );
    if (flags.open) {
      const failure = findFirstSavedFailure(result, kit);
      const lines = failure && (await showFailurePage(failure, target.lab, kit, finished.files));
      print(...(lines || explainNoPage(result.rows, suite)));
    }
    output?.write(report);
    // An ungraded report has no score to compare.
    if (earlier && report.notGraded === undefined) {
      console.error(['', ...verifyLines(earlier, report)].join('\n'));
      return findDifference(earlier, report) === undefined ? 0 : 1;
    }
    await showSecondLook(request, finished, performance.now() - started, style);
    return finished.exitCode;
  } catch (error) {
    output?.fail(error);
    throw error;
  }
}

/**
 * Explains why `--open` has no page to show. Assertion failures aren't saved, so the message
 * suggests a replay command for them.
 */
function explainNoPage(rows: readonly GradedScenario[], suite: CustomSuite | undefined): string[] {
  const { replay } = rows.find((row) => row.failure?.violation?.rule === ASSERTION)?.failure ?? {};
  if (replay) return [`To see the failed assertion in a browser, run: ${replay} --open`];
  return [NOTHING_TO_SHOW, ...(suite ? explainHiddenRuns(suite) : [])];
}

/**
 * Returns a notice if the suite hides some runs. The notice depends only on the suite's settings,
 * so it can't leak hidden results.
 */
const explainHiddenRuns = (suite: CustomSuite): string[] =>
  suite.entries.every(({ id }) => visibilityOf(suite, id) === 'everything')
    ? []
    : ["A suite's runs are visible only where its lab.ts sets shows: 'everything'."];

/**
 * Returns a filter that selects which failures to show before the final report. It accepts every
 * failure when grading a part, and none when grading a single scenario, which finishes quickly. For
 * a whole lab, returns undefined to use the default filter.
 */
function chooseUrgent(
  { part, pieces }: GradeTarget,
  { only }: Flags<'grade'>,
): (() => boolean) | undefined {
  return part || pieces || only !== undefined ? () => only === undefined : undefined;
}

/** Returns the target's maximum score, for a report about a program that couldn't be graded. */
async function countPoints(target: GradeTarget, suite: CustomSuite | undefined): Promise<number> {
  const pieces = listPieces(target);
  const isInPart = (part: Part, piece: GradeTarget): boolean =>
    (piece.part ?? part) === part && (!part.challenge || part === target.part);
  if (!suite && !pieces.some(({ step }) => step))
    return target.lab.parts
      .filter((part) => pieces.some((piece) => isInPart(part, piece)))
      .reduce((sum, { points }) => sum + points, 0);
  const isIncluded = ({ part, scenario }: SuiteEntry): boolean =>
    pieces.some(
      (piece) => isInPart(part, piece) && (!piece.step || scenario.steps.includes(piece.step)),
    );
  const entries = suite?.entries ?? (await readSuite(target.lab));
  return entries.filter(isIncluded).reduce((sum, { scenario }) => sum + scenario.points, 0);
}

/** Opens the output for a machine-readable report, if one was requested. */
async function openOutput(
  target: GradeTarget,
  flags: Flags<'grade'>,
  suite: CustomSuite | undefined,
): Promise<ReportOutput | undefined> {
  if (!flags.json && flags.format === undefined && flags.output === undefined) return undefined;
  return new ReportOutput(target.lab, await countPoints(target, suite), flags);
}
