import {
  describeReport,
  listProblems,
  listUnskippedTests,
  toJson,
  type ReportWriter,
} from './results.ts';

/** Formats PrairieLearn's `results.json`. An ungradable submission doesn't use up an attempt. */
export const writePrairieLearn: ReportWriter = (report) =>
  toJson({
    gradable: listProblems(report).length === 0,
    ...(listProblems(report).length > 0 && { format_errors: listProblems(report) }),
    score: report.of === 0 ? 0 : report.score / report.of,
    message: describeReport(report),
    tests: listUnskippedTests(report).map((one) => ({
      name: one.id,
      description: one.name.slice(one.id.length + 2),
      points: one.score,
      max_points: one.maxScore,
      ...(one.message && { message: one.message }),
    })),
  });
