/** Chooses a hint's topic from the last grading run, without side effects. */
import { formatCommand } from '../../../course/format-command.ts';
import type { GradeReport } from '../../../practice/saved/grade-reports.ts';
import type { Verdict } from '../../../engine/parent/score/score.ts';
import { listRemainingRows } from '../../../engine/parent/score/remaining-rows.ts';
import { computeLabStatus } from '../../../engine/parent/score/lab-status.ts';
import { formatClaimAdvice, type UnclaimedFaults } from '../../../kit/claims.ts';
import type { Lab } from '../../../labs/index.ts';
import { describeStepSoFar, offerExplanation } from '../../../formats/text/unexplained-lines.ts';

type ReportRow = GradeReport['scenarios'][number];

/** The assignment step that a hint is about, with the failing scenario if there is one. */
export type StepTopic = {
  /** Paragraphs to print before the hint. */
  readonly opening: readonly string[];
  readonly lab: Lab;
  readonly step: string;
  /** An earlier step whose work the failing scenario tests. */
  readonly earlierStep?: string | undefined;
  readonly scenario?: string;
  readonly verdict?: Verdict;
  readonly failure?: ReportRow['failure'];
  /** For a failure, the results of all scenarios in the same grading run. */
  readonly rows?: readonly ReportRow[];
  readonly sourceErrors?: GradeReport['sourceErrors'];
};

/** A topic without a step has no hints, so only its `opening` paragraphs are printed. */
export type HintTopic = StepTopic | Pick<StepTopic, 'opening'> | UnloadedTopic;

/** The program didn't build. */
type UnloadedTopic = Pick<StepTopic, 'lab' | 'sourceErrors'> & {
  readonly errors: readonly string[];
};

export const describeUnclaimed = (step: string, unclaimed: UnclaimedFaults): string =>
  `Step ${step} is not claimed. To try it, ${formatClaimAdvice(unclaimed)}.`;

export const describeStepCommand = (lab: Lab, step: string): string =>
  `To grade step ${step}: ${formatCommand(`grade ${lab.id}${step.toLowerCase()}`)}`;

/** The hints for a step that may be unstarted open with the same sentences as its report. */
export const createUnstartedTopic = (lab: Lab, step: string, report: GradeReport): StepTopic => ({
  opening: [
    describeStepSoFar(step, report.scenarios),
    ...offerExplanation(step, report.scenarios),
    describeStepCommand(lab, step),
  ],
  lab,
  step,
  sourceErrors: report.sourceErrors,
});

function describeRow(lab: Lab, row: ReportRow, shownStep?: string): HintTopic {
  const { id: scenario, verdict, failure } = row;
  if (verdict === 'not-started') {
    const step = failure?.step ?? row.steps[0] ?? '';
    if (row.unclaimed) return { opening: [describeUnclaimed(step, row.unclaimed)], lab, step };
    if (row.isEdited === false) return { opening: [`Step ${step} is not started.`], lab, step };
    const place = failure?.places?.[0];
    const where = place === undefined ? '' : ` There is still a todo at ${place}.`;
    return { opening: [`Step ${step} is not finished yet.${where}`], lab, step };
  }
  if (verdict === 'broken') {
    const opening = [
      `${scenario} could not be run: ${failure?.text ?? 'there is no result'}`,
      "This isn't your fault. Grade again, and tell the course maintainers if it keeps happening.",
    ];
    return { opening };
  }
  return { opening: [], lab, step: shownStep ?? row.steps[0] ?? '', scenario, verdict, failure };
}

/**
 * Picks a hint topic from a report: the first failure shown, or else the next step to implement.
 * @param isAsked selects the scenarios that the student asked about
 * @returns undefined if every selected scenario passed, is optional, or wasn't graded
 */
export function findReportTopic(
  lab: Lab,
  {
    scenarios,
    failures = [],
    errors = [],
    hiddenFailures = [],
    sourceErrors,
  }: Pick<GradeReport, 'scenarios' | 'failures' | 'errors' | 'hiddenFailures' | 'sourceErrors'>,
  isAsked: (row: Pick<ReportRow, 'id' | 'part' | 'steps'>) => boolean = () => true,
): HintTopic | undefined {
  if (errors.length > 0) return { lab, errors, sourceErrors };
  const rows = scenarios.filter(isAsked);
  const open = listRemainingRows(lab, rows);
  const shown = failures.flatMap(({ scenario, step }) =>
    open.filter(({ id }) => id === scenario).map((row) => ({ row, step })),
  );
  // A report omits failures in parts that the student hasn't implemented yet.
  const { next, requiredParts } = computeLabStatus({ lab, rows });
  const left = [
    ...open.filter((row) => next?.lastResult === 'todo' && row.failure?.step === next.id),
    ...open.filter((row) => next && row.steps.includes(next.id)),
    ...open.filter(
      (row) => row.verdict === 'broken' || requiredParts.some(({ id }) => id === row.part),
    ),
  ];
  const all = [...shown, ...left.map((row) => ({ row, step: undefined }))];
  const first = all.find(({ row }) => row.verdict !== 'broken') ?? all[0];
  const step = hiddenFailures.find((id) => isAsked({ id: '', part: id.charAt(0), steps: [id] }));
  if (!first && step !== undefined)
    return {
      opening: [`One of your instructor's hidden tests failed in step ${step}.`],
      lab,
      step,
      sourceErrors,
    };
  if (!first) return undefined;
  const { earlierStep } = failures.find(({ scenario }) => scenario === first.row.id) ?? {};
  return { ...describeRow(lab, first.row, first.step), earlierStep, rows: scenarios, sourceErrors };
}
