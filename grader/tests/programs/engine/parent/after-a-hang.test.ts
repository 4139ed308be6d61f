/** What runs after a hang, and what the report says. The runner is fake, so nothing has to wait. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { exitCode } from '../../../../cli/commands/grade/exit-code.ts';
import { readGradeRequest } from '../../../../cli/commands/grade/grade-request.ts';
import { explainNotGraded } from '../../../../engine/parent/score/not-graded.ts';
import { finishGrade, gradeSubmission } from '../../../../engine/parent/grade-submission.ts';
import { listHashUpdates } from '../../../../practice/progress/pass-history.ts';
import { STALLED } from '../../../../engine/protocol/task-outcome.ts';
import { solutionEntry } from '../../../../course/paths.ts';
import { openSubmission } from '../../../../engine/parent/submission/submission.ts';
import { createReport } from '../../../../practice/saved/grade-reports.ts';
import { hideScenarios } from '../../../../engine/parent/score/hide-scenarios.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import { gradeReportLines } from '../../../../formats/text/grade-report.ts';
import { labLine, totalLines } from '../../../../formats/text/overview.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';
import { findLab, loadKit } from '../../../../labs/run-scenario.ts';

const lab = findLab('lab1');
const kit = await loadKit('lab1');
const suite = await readSuite(lab);
const submission = await openSubmission(lab, solutionEntry(lab));
const style = createStyle({
  env: { LANG: 'C.UTF-8' },
  tty: false,
  columns: 100,
  platform: 'linux',
});

/** Grades a program that hangs in the scenarios that match `hangs`, and stalls in `stalls`. */
async function gradeFake(
  hangs,
  { jobs = 1, kind = 'hung', stalls = hangs, stopsAtHangs = true } = {},
) {
  const run = async (_program, { scenario: id, minSeeds, stopsAtStall }) => {
    if (stopsAtStall && stalls.test(id)) return STALLED;
    const exceeded = { kind, node: 'c1', events: 1, at: 0, limit: 5000, stack: '' };
    if (hangs.test(id)) return { kind: 'hung', exceeded, done: 0 };
    const witnessed = Object.keys(suite.find((entry) => entry.id === id).scenario.witnesses);
    return { kind: 'result', result: { ran: minSeeds, passed: minSeeds, failures: [], witnessed } };
  };
  const setup = { suite, submission, programFlags: () => [], workers: {}, runner: { jobs, run } };
  const order = [];
  const grading = gradeSubmission(suite, setup, { target: { lab }, practice: { stopsAtHangs } });
  const result = await finishGrade(
    grading,
    ({ type, row }) => type === 'verdict' && order.push(row.id),
  );
  const finished = { result, typeErrors: [], fileErrors: [], fixed: [], completed: [] };
  const lines = gradeReportLines(finished, kit, style, false);
  return { result, finished, order, lines, code: exitCode(result.rows, result) };
}

test.each(['hung', 'memory', 'slow'])(
  'after a limit (%s), an official grade earns its points first',
  async (kind) => {
    const { order } = await gradeFake(/^1b/, { kind, stopsAtHangs: false });
    const ids = suite.map(({ id }) => id);
    const [first, ...postponed] = ids.filter((id) => id.startsWith('1b'));
    expect(order).toEqual([first, ...ids.filter((id) => !id.startsWith('1b')), ...postponed]);
  },
);

test.each([1, 2, 8])('with %i jobs, one hang among slow events gets a full score', async (jobs) => {
  const { lines } = await gradeFake(/1a-nobody-there/, { jobs, stalls: /./ });
  expect(lines.at(-1)).toMatch(/^RPC: 98\/100/);
});

test.each([1, 2, 8])(
  'with %i jobs, a practice run finishes the earlier parts and stops',
  async (jobs) => {
    const { result, finished, order, lines, code } = await gradeFake(/^1[b-e]/, { jobs });
    expect(result.rows.filter(({ verdict }) => verdict === 'hung').length).toBeLessThanOrEqual(
      jobs + 1,
    );
    expect(lines.join('\n')).toMatch(/keeps hanging[^]*Part A .* 25\/25/);
    expect(lines.at(-1)).toBe('RPC: stopped early, no total');
    expect(labLine(finished, style)).toMatch(/\? +A ✓ .*stopped early$/);
    expect(totalLines([finished], undefined, style)[0]).toMatch(/^Total +\?$/);
    expect(code).toBe(1);
    expect(createReport(result).stopped).toBe(true);
    expect(new Set(listHashUpdates(result, suite, 'hash').map(([id]) => id))).toEqual(
      new Set(order),
    );
  },
);

test('hangs in a challenge change neither the total nor the exit code', async () => {
  const { lines, code } = await gradeFake(/^1e/);
  expect(lines.join('\n')).toMatch(/Part E .* stopped early\n/);
  expect(lines.at(-1)).toMatch(/^RPC: 100\/100 /);
  expect(code).toBe(0);
});

test('only a practice run stops at hangs', () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const assignment = { target: { lab }, settings: {}, hasDefaultTests: true };
  const stops = (flag) =>
    readGradeRequest(assignment, { [flag]: true }, { remarks: [] }).options.practice
      ?.stopsAtHangs ?? false;
  const flags = ['watch', 'verbose', 'keep-going', 'json', 'format', 'output', 'salt', 'budget'];
  expect(flags.filter(stops)).toEqual(['watch', 'verbose']);
  vi.stubEnv('CI', 'true');
  expect(flags.filter(stops)).toEqual([]);
});

test('if the budget runs out, the reason starts with the loop, unless a suite hides it', () => {
  const late = { verdict: 'broken', failure: { interruptedBy: 'budget' } };
  const rows = [{ verdict: 'hung', failure: { places: [{ file: 'log.ts', line: 7 }] } }, late];
  expect(explainNotGraded({ rows, parts: [] })).toMatch(
    /^Not graded: The program hangs .* at log.ts:7\./,
  );
  expect(explainNotGraded({ rows: [{ verdict: 'fail' }, late], parts: [] })).not.toContain('hang');
  const manifest = { shows: 'claim', showsFor: {} };
  expect(hideScenarios({ rows, parts: [] }, { manifest }).notGraded).not.toContain('log.ts');
});
