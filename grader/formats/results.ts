import type { GradeReport } from '../engine/saved/grade-reports.ts';
import { formatClaimAdvice } from '../kit/claims.ts';
import { escapeLine } from '../engine/base/escape-control-chars.ts';
import { cutText } from '#harness';

/** What a writer may know beside the report. */
export type ReportContext = {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** When the grade began and ended, in ms since 1970. */
  readonly started: number;
  readonly ended: number;
};

/** Makes the text of a report for one platform. */
export type ReportWriter = (report: GradeReport, context: ReportContext) => string;

/** A scenario as platforms know it: a test with points. */
export type TestResult = {
  readonly id: string;
  readonly name: string;
  readonly part: string;
  readonly passed: boolean;
  /** It could not be judged, and that is no fault of the submission. */
  readonly isBroken: boolean;
  /** It has no score: the report says that it is not graded, and this is one reason. */
  readonly isNotGraded: boolean;
  readonly score: number;
  /** Challenges have none: what they give is extra. */
  readonly maxScore: number;
  /** What went wrong, in a few lines. */
  readonly summary: string;
  /** The summary, followed by the evidence and the replay command. */
  readonly message: string;
  /** The id of the rule that was broken. */
  readonly rule: string | undefined;
  /** `labs/lab3-raft/votes.ts:12`. */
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

function describeFailure({ verdict, failure, unclaimed }: Scenario): string {
  if (unclaimed) return `Not claimed. To try this step, ${formatClaimAdvice(unclaimed)}.`;
  const { rule, text, node, at, places = [] } = failure ?? {};
  const where = node && at !== undefined ? ` (${node}, at ${at} ms)` : '';
  const said = rule === undefined ? text : `${rule}${where}: ${text}`;
  const lines = places.slice(0, 3).map((place) => `  at ${place}`);
  return [said ?? VERDICTS[verdict], ...lines].join('\n');
}

const sectionLines = (heading: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`)];

/** A proof quotes the program's values, which can be arbitrarily long. */
const MAX_PROOF_CHARS = 300;

/** A scenario that a suite hides has no `failure`, and therefore no evidence. */
function evidenceLines({ failure }: Scenario): string[] {
  const { proof = [], story, lastEvents = [], homeReplay } = failure ?? {};
  const steps = proof.map(({ at, node, text, place }) =>
    escapeLine(`${at} ms  ${node}  ${cutText(text, MAX_PROOF_CHARS)}${place ? ` (${place})` : ''}`),
  );
  const faults = story?.minimal ? story.faults.left.map(({ fault }) => escapeLine(fault)) : [];
  return [
    ...sectionLines('Proof:', steps),
    ...sectionLines('Faults in this run:', faults),
    ...sectionLines('To replay this run on your computer:', homeReplay ? [homeReplay] : []),
    ...sectionLines('The last events:', lastEvents),
  ];
}

/** The scenarios of a report, as tests with points. */
export function listTests({ parts, scenarios, notGraded }: GradeReport): TestResult[] {
  const challenges = parts.filter(({ challenge }) => challenge).map(({ part }) => part);
  return scenarios.map((one) => {
    const isExtra = challenges.includes(one.part);
    const isNotGraded = one.verdict === 'broken' && notGraded !== undefined;
    const text = one.verdict === 'pass' ? '' : describeFailure(one);
    const summary = isNotGraded ? `Not graded: ${text}` : text;
    return {
      id: one.id,
      name: `${one.id}: ${one.title}${isExtra ? ' (extra)' : ''}`,
      part: one.part,
      passed: one.verdict === 'pass',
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

/** For formats that have no place for the remarks of a report. */
export const SEEDS_CUT = 'Some scenarios ran with fewer seeds to fit the time budget.';

/** What is wrong with a report as a whole, each once: first, that it is no grade. */
export const listProblems = ({ notGraded, errors = [] }: GradeReport): string[] =>
  notGraded === undefined
    ? [...errors]
    : [notGraded, ...errors.filter((error) => !notGraded.includes(error))];

/** The same as tests that fail, for formats in which a report without any would pass. */
export const listProblemTests = (report: GradeReport): TestResult[] =>
  listProblems(report).map((message) => ({
    id: 'submission',
    name: 'the submission can be graded',
    part: 'all',
    passed: false,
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

/** "67/100", unless that is no grade. */
export const formatTotal = ({ score, of, notGraded }: GradeReport): string =>
  notGraded === undefined ? `${score}/${of}` : `not graded (${score}/${of} so far)`;

/** "lab3: 67/100", and what must be known of the whole. */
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
