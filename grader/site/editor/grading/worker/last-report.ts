import type { Grade } from '../../../../engine/parent/score/grade-result.ts';
import { findFirstFailure } from '../../../../engine/parent/explain/order-failures.ts';
import { isPassed } from '../../../../engine/parent/score/part-state.ts';
import { summarizeResult } from '../../../../engine/parent/explain/summarize-result.ts';
import type { TaskRunner } from '../../../../engine/parent/pool/host-pool.ts';
import { createRecheckTask } from '../../../../engine/parent/explain/recheck-failures.ts';
import type { Submission } from '../../../../engine/parent/submission/submission.ts';
import type { LastFailure } from '../../../../formats/text/describe-last-failure.ts';
import type { PageRequest, PageResult } from '../page-grade.ts';
import { createPageResult, type GradeContext } from './page-result.ts';
import { resolveOnAbort } from '../../../../util/resolve-on-abort.ts';
import { findQuotedFailure } from '../../../../formats/text/unexplained-lines.ts';

type Graded = {
  readonly grade: Grade;
  readonly context: GradeContext;
  readonly request: PageRequest;
};

/** Remembers the student's last report, so that the next one can build on it. */
export class LastReport {
  #last: Graded | undefined;
  /** The report to compare with. For a recheck, that is the one before the step that led to it. */
  #shown: Graded | undefined;

  begin({ isRecheck }: PageRequest): void {
    if (!isRecheck) this.#shown = this.#last;
  }

  /** Returns the failure that was shown, with a replay if its scenario has failed again. */
  async recheckFailure(
    { rows }: Grade,
    submission: Submission,
    runner: TaskRunner,
    signal: AbortSignal,
  ): Promise<LastFailure | undefined> {
    if (!this.#shown || signal.aborted) return undefined;
    const { grade, context } = this.#shown;
    if (grade.unstartedStep)
      return findQuotedFailure(grade.unstartedStep, grade.rows.map(summarizeResult));
    const shown = findFirstFailure(grade, context.kit);
    if (!shown) return undefined;
    const run = shown.failure?.shrunkRun;
    if (!run || !rows.some(({ id, verdict }) => id === shown.id && verdict === 'fail'))
      return summarizeResult(shown);
    const task = createRecheckTask({ ...run, marks: run.eventHashes });
    const replaying = runner.run(submission.forScenario(shown.id), task);
    const outcome = await Promise.race([replaying, resolveOnAbort(signal, undefined)]);
    return {
      ...summarizeResult(shown),
      ...(outcome?.kind === 'result' && { replay: outcome.result }),
    };
  }

  /** After a recheck passes, the result is the last report again, with up-to-date advice. */
  createResult(grade: Grade, context: GradeContext, request: PageRequest): PageResult {
    const result = createPageResult(grade, context, request);
    if (grade.stopped || grade.buildErrors || !context.evidence) return result;
    const last = this.#last;
    const hasPassed = grade.rows.every(isPassed);
    if (last && request.isRecheck && hasPassed) {
      const updated = { ...last.request, history: result.history };
      const rechecked = { ...last.context, hasRechecked: true };
      return createPageResult(last.grade, rechecked, updated, last.request.history);
    }
    // A passing run that is recorded for the viewer doesn't replace the report.
    if (!(request.recordsPasses && hasPassed)) this.#last = { grade, context, request };
    return result;
  }
}
