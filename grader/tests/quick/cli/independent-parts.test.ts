import { expect, test } from 'vitest';
import { exitCode, exitCodeForStartedParts } from '../../../cli/commands/grade/exit-code.ts';
import { findReportTopic } from '../../../cli/commands/hint/hint-topic.ts';
import { addNotStartedReason } from '../../../engine/parent/score/not-started-reason.ts';
import { findFirstFailure } from '../../../engine/parent/explain/order-failures.ts';
import {
  scoreParts,
  type GradedScenario,
  type Verdict,
} from '../../../engine/parent/score/score.ts';
import { computeLabStatus } from '../../../engine/parent/score/lab-status.ts';
import { listClaims } from '../../../practice/progress/record-grade.ts';
import { createReport } from '../../../practice/saved/grade-reports.ts';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';
import { listTests } from '../../../formats/results.ts';
import type { FinishedGrade } from '../../../formats/text/finished-grade.ts';
import { gradeReportLines } from '../../../formats/text/grade-report.ts';
import { totalLines } from '../../../formats/text/overview.ts';
import { progressLines } from '../../../formats/text/progress-lines.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import { findLab, loadKit } from '../../../labs/run-scenario.ts';

const style = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });
const lab = findLab('lab7');
const [kit, suite] = await Promise.all([loadKit('lab7'), readSuite(lab)]);
const FILE = 'labs/lab7-project/replicated-store.ts';
const ADVICE = `add 'death' to claim.survives in ${FILE}`;

type State = Verdict | 'unclaimed';

/** Parts A and B are skeletons. A step of part C passes, unless `states` says otherwise. */
function gradeWith(states: Readonly<Record<string, State>>, target = ''): FinishedGrade {
  const chosen = suite.filter(({ scenario }) => scenario.steps[0]?.startsWith(target));
  const rows = chosen.map(
    ({ id, part, scenario: { steps, title, note, points } }): GradedScenario => {
      const [step = ''] = steps;
      const state = part.id === 'C' ? (states[step] ?? states['C'] ?? 'pass') : 'not-started';
      const seeds = { asked: 1, ran: 1, passed: 0 };
      const row = { id, part: part.id, steps, title, note, points, seeds, score: 0 };
      const base = { ...row, events: 0, virtual: 0, wall: 0 };
      const unstarted = { ...base, verdict: 'not-started', isEdited: part.id === 'C' } as const;
      if (state === 'pass') return { ...base, verdict: state, score: points };
      if (state === 'not-started')
        return { ...unstarted, failure: { step: `${part.id}1`, places: [] } };
      const unclaimed = { faults: [step === 'C4' ? 'death' : 'restart'], file: FILE };
      if (state === 'unclaimed') return { ...unstarted, unclaimed, failure: { step, places: [] } };
      return { ...base, verdict: state, failure: { text: 'What happened.', places: [] } };
    },
  );
  const result = { lab, rows, parts: scoreParts(lab, rows, suite) };
  const nothing = { typeErrors: [], fileErrors: [], fixed: [], completed: [] };
  return { result, isOwnCode: true, asked: rows.length, ...nothing };
}

const report = (grade: FinishedGrade): string =>
  gradeReportLines(grade, kit, style, false).join('\n');
const findTopic = ({ result }: FinishedGrade) => findReportTopic(lab, createReport(result));

const PRIMARY_BACKUP = { C4: 'unclaimed', C6: 'unclaimed' } as const;

test.each(['', 'C', 'C4'])('grading "%s" explains how to claim a step', (target) => {
  const grade = gradeWith(PRIMARY_BACKUP, target);
  expect(report(grade)).toContain(`C4 (a minority dies) is not claimed.\nTo try it, ${ADVICE}.`);
  expect(report(grade)).not.toMatch(/fill in|todo|A1/);
  expect(findTopic(grade)?.opening).toEqual([`Step C4 is not claimed. To try it, ${ADVICE}.`]);
  const messages = listTests(createReport(grade.result)).map(({ message }) => message);
  expect(messages).toContain(`Not claimed. To try this step, ${ADVICE}.`);
});

test.each([
  ['  claim: { survives: [] },', FILE],
  ["// It survives.\nexport { createStore } from './other.ts';", undefined],
])('the advice names a file only if the claim is in it: %s', (text, file) => {
  const [row] = gradeWith({ C: 'not-started' }, 'C').result.rows;
  const submission = { isEdited: () => true, readFile: () => ({ file: FILE, text }) } as never;
  const part = lab.parts.at(-1);
  const unclaimed = { faults: ['death'] };
  const explained = row && part && addNotStartedReason({ ...row, unclaimed }, part, submission);
  expect(explained?.unclaimed).toEqual({ ...unclaimed, file });
});

test('steps after an unclaimed one still earn points', () => {
  expect(report(gradeWith(PRIMARY_BACKUP))).toMatch(
    /✓ C5 partitions +(\d+)\/\1\n {2}· C6 restarts +0\/\d+ {2}not claimed: add 'restart'\n {2}✓ C7/,
  );
});

test.each(['fail', 'vacuous', 'hung'] as const)(
  'a step with the verdict %s comes before other parts and further claims',
  (verdict) => {
    const grade = gradeWith({ ...PRIMARY_BACKUP, C1: verdict, C5: verdict });
    expect(findFirstFailure(grade.result, kit)?.steps).toEqual(['C1']);
    const later = gradeWith({ ...PRIMARY_BACKUP, C5: verdict });
    expect(report(later)).toMatch(/What happened[^]*C3 ✓ {2}C5 partitions ← you are here/);
    expect(report(later)).not.toContain('To try it');
    expect(findTopic(later)).toMatchObject({ step: 'C5' });
    expect(totalLines([later], later, style).at(-1)).toContain('npm run grade lab7c');
  },
);

test('a part that is half written comes before the skeletons of earlier ones', () => {
  const grade = gradeWith({ C: 'not-started' });
  expect(report(grade)).toMatch(/^Not finished: .*\nNext: step C1 /m);
  expect(findTopic(grade)).toMatchObject({ step: 'C1' });
  expect(report(gradeWith({}, 'A2'))).toContain('Not started. Next: step A1');
});

test('part C alone is complete, unless the whole lab is asked for', () => {
  const findCodes = ({ result }: FinishedGrade): number[] => {
    const named = exitCode(result.rows, result);
    return [named, exitCodeForStartedParts({ result, exitCode: named })];
  };
  expect(findCodes(gradeWith({}, 'C'))).toEqual([0, 0]);
  expect(findCodes(gradeWith({}))).toEqual([1, 0]);
  expect(findCodes(gradeWith(PRIMARY_BACKUP))).toEqual([1, 1]);
  expect(report(gradeWith({}))).toContain('Everything you have started in Lab 7 is complete.');
  expect(findTopic(gradeWith({}))).toBeUndefined();
});

test('progress suggests claimed steps first, then how to claim more', () => {
  const claims = listClaims(lab, gradeWith(PRIMARY_BACKUP).result.rows);
  const describeProgress = (...done: string[]): string => {
    const record = new Map(done.map((step) => [step, 'complete'] as const));
    const state = { lab, points: 0, status: computeLabStatus({ lab, record, claims }) };
    return progressLines([state], lab, style).join(' ');
  };
  expect(describeProgress('C1', 'C2', 'C3')).toMatch(/not claimed: C4, C6 .*Next: step C5 /);
  expect(describeProgress('C1', 'C2', 'C3', 'C5', 'C7')).toContain(
    "is not claimed: add 'death' to claim.survives.",
  );
});

test("outdated passes of one part aren't described as the whole lab", () => {
  const record = new Map(lab.parts[2].steps.map(({ id }) => [id, 'complete'] as const));
  const text = report({ ...gradeWith({}, 'C7'), record, outdatedSteps: ['C1'] });
  expect(text).toContain('Every step of part C is written, but some haven');
});
