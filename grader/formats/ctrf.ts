import {
  listProblemTests,
  listTests,
  toJson,
  type ReportWriter,
  type TestResult,
} from './results.ts';

/** The version of the Common Test Report Format (CTRF) that we output. */
const SPEC_VERSION = '0.0.0';

function toStatus({ passed, isSkipped, isBroken }: TestResult): string {
  if (passed) return 'passed';
  if (isSkipped) return 'skipped';
  return isBroken ? 'other' : 'failed';
}

export const writeCtrf: ReportWriter = (report, { started, ended }) => {
  const problems = listProblemTests(report);
  const tests = [...problems, ...listTests(report)].map((one) => ({
    name: one.name,
    status: problems.includes(one) ? 'failed' : toStatus(one),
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
        skipped: count('skipped'),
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
