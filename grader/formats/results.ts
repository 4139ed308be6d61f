import type { GradeReport } from '../practice/saved/grade-reports.ts';
import { formatClaimAdvice } from '../kit/claims.ts';
import { escapeLine } from '../util/escape-control-chars.ts';
import { LABS } from '../labs/index.ts';
import { cutText } from '#harness';

/** Information that a writer needs in addition to the report. */
export type ReportContext = {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** When grading started and ended, in milliseconds since the Unix epoch. */
  readonly started: number;
  readonly ended: number;
};

/** Renders a report in one platform's format. */
export type ReportWriter = (report: GradeReport, context: ReportContext) => string;

/** A scenario's result in the form that grading platforms expect: a test with points. */
export type TestResult = {
  readonly id: string;
  readonly name: string;
  readonly part: string;
  readonly passed: boolean;
  /** The scenario belongs to a challenge that the student hasn't started, so it didn't fail. */
  readonly isSkipped: boolean;
  /** The scenario or the grader failed, through no fault of the submission. */
  readonly isBroken: boolean;
  /** The scenario is broken and the report is marked as not graded, so it has no score. */
  readonly isNotGraded: boolean;
  readonly score: number;
  /** Zero for challenges, which are extra credit. */
  readonly maxScore: number;
  /** What went wrong, in a few lines. */
  readonly summary: string;
  /** The summary, followed by the evidence and the replay command. */
  readonly message: string;
  /** The ID of the violated rule. */
  readonly rule: string | undefined;
  /** The source location, such as `labs/lab3-raft/votes.ts:12`. */
  readonly place: string | undefined;
  readonly ms: number;
};

type Scenario = GradeReport['scenarios'][number];

const VERDICTS: Readonly<Record<Scenario['verdict'], string>> = {
  pass: '',
  fail: 'The scenario failed.',
  'not-started': 'Not started: this step has no code yet.',
  vacuous: 'The situation that this scenario tests never occurred.',
  nondeterministic: 'The same seed gave two different runs.',
  hung: 'The program did not terminate.',
  broken: 'This scenario could not be run. That is not your fault.',
};

/** Makes a path relative to the student's repository, wherever that is checked out. */
export const toRepositoryPath = (place: string): string =>
  place.replace(/^.*?(?<!grader\/)(?=labs\/lab\d-)/, '');

function describeFailure({ verdict, failure, unclaimed }: Scenario): string {
  if (unclaimed) return `Not claimed. To try this step, ${formatClaimAdvice(unclaimed)}.`;
  const { rule, text, node, at, places = [] } = failure ?? {};
  const where = node && at !== undefined ? ` (${node}, at ${at} ms)` : '';
  const said = rule === undefined ? text : `${rule}${where}: ${text}`;
  const lines = places.slice(0, 3).map((place) => `  at ${toRepositoryPath(place)}`);
  return [said ?? VERDICTS[verdict], ...lines].join('\n');
}

const sectionLines = (heading: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`)];

/** Truncates each proof line, since it may quote arbitrarily long values from the program. */
const MAX_PROOF_CHARS = 300;

/**
 * Formats a failure's proof, faults, replay command and last events. Returns no lines if the suite
 * hides the scenario's details.
 */
function evidenceLines({ failure }: Scenario): string[] {
  const { proof = [], story, lastEvents = [], homeReplay, onReference } = failure ?? {};
  const steps = proof.map(({ at, node, text, place }) => {
    const where = place ? ` (${toRepositoryPath(place)})` : '';
    return escapeLine(`${at} ms  ${node}  ${cutText(text, MAX_PROOF_CHARS)}${where}`);
  });
  const faults = story?.minimal ? story.faults.left.map(({ fault }) => escapeLine(fault)) : [];
  return [
    ...sectionLines('Proof:', steps),
    ...sectionLines('Faults in this run:', faults),
    ...sectionLines('To replay this run on your computer:', homeReplay ? [homeReplay] : []),
    ...(onReference ? [onReference.text] : []),
    ...sectionLines('To replay that run:', onReference?.homeReplay ? [onReference.homeReplay] : []),
    ...sectionLines('The last events:', lastEvents),
  ];
}

/**
 * Whether a challenge's scenario counts as unstarted. If its verdict can't tell, it does until one
 * of the challenge's scenarios passes, or the challenge is graded on its own.
 */
function isUnstarted({ verdict, part }: Scenario, report: GradeReport): boolean {
  if (verdict === 'not-started') return true;
  const hasPass = report.scenarios.some((other) => other.part === part && other.verdict === 'pass');
  if (hasPass || report.of === 0 || verdict === 'broken') return false;
  const { parts = [] } = LABS.find(({ id }) => id === report.lab) ?? {};
  return (
    report.errors !== undefined ||
    parts.some(({ id, canFailUnstarted }) => id === part && canFailUnstarted)
  );
}

/** The scenarios of a report, as tests with points. */
export function listTests(report: GradeReport): TestResult[] {
  const { parts, scenarios, notGraded } = report;
  const challenges = parts.filter(({ challenge }) => challenge).map(({ part }) => part);
  return scenarios.map((one) => {
    const isExtra = challenges.includes(one.part);
    const isSkipped = isExtra && isUnstarted(one, report);
    const isNotGraded = one.verdict === 'broken' && notGraded !== undefined;
    const text = one.verdict === 'pass' ? '' : describeFailure(one);
    const summary = isNotGraded ? `Not graded: ${text}` : text;
    return {
      id: one.id,
      name: `${one.id}: ${one.title}${isExtra ? ' (extra)' : ''}`,
      part: one.part,
      passed: one.verdict === 'pass',
      isSkipped,
      isBroken: one.verdict === 'broken',
      isNotGraded,
      score: isExtra ? 0 : one.score,
      maxScore: isExtra ? 0 : one.points,
      summary,
      message: [summary, ...evidenceLines(one)].join('\n'),
      rule: one.failure?.rule,
      place: one.failure?.places?.[0],
      ms: Math.round(one.wall),
    };
  });
}

/** The tests for a format that can't mark a test as skipped. */
export const listUnskippedTests = (report: GradeReport): TestResult[] =>
  listTests(report).filter(({ isSkipped }) => !isSkipped);

/** A notice for formats that don't include the report's remarks. */
export const SEEDS_CUT = 'Some scenarios ran with fewer seeds to fit the time budget.';

/**
 * Lists report-level errors without duplicates. If the submission wasn't graded, the reason comes
 * first.
 */
export const listProblems = ({ notGraded, errors = [] }: GradeReport): string[] =>
  notGraded === undefined
    ? [...errors]
    : [notGraded, ...errors.filter((error) => !notGraded.includes(error))];

/** Turns report-level errors into failing tests, for formats that would otherwise show a pass. */
export const listProblemTests = (report: GradeReport): TestResult[] =>
  listProblems(report).map((message) => ({
    id: 'submission',
    name: 'the submission can be graded',
    part: 'all',
    passed: false,
    isSkipped: false,
    isBroken: true,
    isNotGraded: message === report.notGraded,
    score: 0,
    maxScore: 0,
    summary: message,
    message,
    rule: undefined,
    place: undefined,
    ms: 0,
  }));

/** Returns "67/100" or "not graded (67/100 so far)". */
export const formatTotal = ({ score, of, notGraded }: GradeReport): string =>
  notGraded === undefined ? `${score}/${of}` : `not graded (${score}/${of} so far)`;

/** Summarizes a report: the score and version, followed by any errors and remarks. */
export const describeReport = (report: GradeReport): string =>
  [
    `${report.lab}: ${formatTotal(report)}, ` +
      `${report.notGraded === undefined ? 'graded with ' : ''}version ${report.course}` +
      (report.node === undefined ? '' : ` on Node ${report.node}`),
    ...listProblems(report),
    ...(report.substitutions ?? []),
    ...(report.remarks ?? []),
  ].join('\n');

export const toJson = (value: unknown): string => JSON.stringify(value, undefined, 2);
