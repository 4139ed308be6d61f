import { listUnskippedTests, SEEDS_CUT, toJson, type ReportWriter } from './results.ts';

const formatTime = (ms: number): string => new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z');

const toNotice = (name: string, passed: boolean, message: string): object => ({
  'test-name': name,
  passed,
  score: 0,
  'max-score': 0,
  message,
});

/** Formats Classroom 50's `result.json`. Submission details come from environment variables. */
export const writeClassroom50: ReportWriter = (report, { env, ended }) => {
  const { CLASSROOM = '', ASSIGNMENT = report.lab, COMMIT_URL = '' } = env;
  const tests = listUnskippedTests(report);
  const hidden = {
    score: report.score - tests.reduce((sum, { score }) => sum + score, 0),
    maxScore: report.of - tests.reduce((sum, { maxScore }) => sum + maxScore, 0),
  };
  return toJson({
    schema: 'classroom50/result/v1',
    classroom: CLASSROOM,
    assignment: ASSIGNMENT,
    submission: env['SUBMISSION_TAG'] ?? '',
    commit: COMMIT_URL,
    release: env['RELEASE_URL'] ?? '',
    review: env['REVIEW_URL'] || COMMIT_URL,
    datetime: formatTime(ended),
    score: report.score,
    'max-score': report.of,
    tests: [
      // The format has no field for report-level messages, so they become zero-point tests.
      ...(report.notGraded === undefined ? [] : [toNotice('not graded', false, report.notGraded)]),
      ...(report.seedsCut ? [toNotice('fewer seeds than usual', true, SEEDS_CUT)] : []),
      ...tests.map((one) => ({
        'test-name': one.name,
        passed: one.passed,
        score: one.score,
        'max-score': one.maxScore,
        ...(one.message && { message: one.message }),
      })),
      // Report the remaining points as one more test, so that the scores add up to the total.
      ...(hidden.maxScore > 0
        ? [
            {
              'test-name': report.errors ? 'the submission could be graded' : 'hidden scenarios',
              passed: hidden.score === hidden.maxScore,
              score: hidden.score,
              'max-score': hidden.maxScore,
              ...(report.errors && { message: report.errors.join('\n') }),
            },
          ]
        : []),
    ],
  });
};
