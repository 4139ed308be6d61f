import { describeReport, listUnskippedTests, toJson, type ReportWriter } from './results.ts';
import { formatCostTitle } from '../kit/costs.ts';
import type { GradeReport } from '../practice/saved/grade-reports.ts';

/**
 * Builds the leaderboard from the measured costs. Only passing scenarios are included, since a
 * program that does nothing would otherwise have the lowest costs.
 */
function createLeaderboard({ scenarios }: GradeReport): { leaderboard?: readonly object[] } {
  const leaderboard = scenarios.flatMap(({ id, verdict, costs = [] }) =>
    (verdict === 'pass' ? costs : []).map((cost) => ({
      name: `${id}: ${formatCostTitle(cost)}`,
      value: cost.value,
      order: 'asc',
    })),
  );
  return leaderboard.length > 0 ? { leaderboard } : {};
}

/** Formats Gradescope's `results.json`. The top-level score includes hidden scenarios. */
export const writeGradescope: ReportWriter = (report, { started, ended }) =>
  toJson({
    score: report.score,
    execution_time: Math.round((ended - started) / 1000),
    output: describeReport(report),
    output_format: 'text',
    stdout_visibility: 'hidden',
    ...(report.notGraded !== undefined && { extra_data: { not_graded: true } }),
    tests: listUnskippedTests(report).map((one) => ({
      name: one.name,
      number: one.part,
      max_score: one.maxScore,
      ...(!one.isNotGraded && { score: one.score, status: one.passed ? 'passed' : 'failed' }),
      ...(one.message && { output: one.message, output_format: 'text' }),
    })),
    ...createLeaderboard(report),
  });
