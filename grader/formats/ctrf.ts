import { listProblemTests, listTests, toJson, type ReportWriter } from './results.ts';

/** The version of the Common Test Report Format (CTRF) that we output. */
const SPEC_VERSION = '0.0.0';

export const writeCtrf: ReportWriter = (report, { started, ended }) => {
  const problems = listProblemTests(report);
  const tests = [...problems, ...listTests(report)].map((one) => ({
    name: one.name,
    status: one.passed ? 'passed' : one.isBroken && !problems.includes(one) ? 'other' : 'failed',
    duration: one.ms,
    suite: [report.lab, `part ${one.part}`],
    ...(one.message && { message: one.message }),
  }));
  const count = (status: string): number => tests.filter((one) => one.status === status).length;
  return toJson({
    reportFormat: 'CTRF',
    specVersion: SPEC_VERSION,
    results: {
      tool: { name: 'partial-failure', version: report.course },
      summary: {
        tests: tests.length,
        passed: count('passed'),
        failed: count('failed'),
        skipped: 0,
        pending: 0,
        other: count('other'),
        start: started,
        stop: ended,
        extra: {
          score: report.score,
          of: report.of,
          errors: report.errors ?? [],
          notGraded: report.notGraded,
          seedsCut: report.seedsCut,
        },
      },
      tests,
    },
  });
};
