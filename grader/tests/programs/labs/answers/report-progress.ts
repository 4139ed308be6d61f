import { scoreParts } from '../../../../engine/grading/score.ts';
import {
  findUnstartedStep,
  findUntouchedSteps,
  omitUnstartedFailures,
} from '../../../../engine/grading/unstarted-step.ts';
import { gradeReportLines } from '../../../../formats/text/grade-report.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';
import { loadKit } from '../../../../labs/run-scenario.ts';

const STYLE = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });

const toRecord = (steps) => new Map(steps.map((step) => [step, 'complete']));

/**
 * Returns the report of a practice run with these rows.
 * @param before the steps that had passed before this run
 * @param after the steps that have passed now
 */
export async function reportProgress({ lab, part, suite, cards, files, rows, before, after }) {
  const record = toRecord(before);
  const untouched = findUntouchedSteps(lab, { cards, files, record, starts: new Map() });
  const unstartedStep = findUnstartedStep(rows, { lab }, untouched);
  const graded = { lab, rows, parts: scoreParts(lab, rows, suite), unstartedStep };
  const nothing = { typeErrors: [], fileErrors: [], fixed: [], completed: [] };
  const finished = {
    ...nothing,
    result: omitUnstartedFailures(graded),
    isOwnCode: true,
    asked: rows.length,
    record: toRecord(after),
    cards,
    scope: { target: { lab, part } },
  };
  return gradeReportLines(finished, await loadKit(lab.id), STYLE, false).join('\n');
}
