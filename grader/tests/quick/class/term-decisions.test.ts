/** Edge cases for late penalties and manual grades in `class/term`. */
import { expect, test } from 'vitest';
import { parseMoment } from '../../../uploads/download/parse-time.ts';
import {
  applyPenalty,
  explainUnknownPenalty,
  judgeLateness,
} from '../../../class/download/lateness.ts';
import {
  composeCell,
  overwriteManualGrade,
  applyRosterRow,
} from '../../../class/term/manual-grades.ts';

const DUE = '2026-03-04 23:59';

function judge({ at, due = DUE, ownDue, late = '10%/day', isLate, status = '' }) {
  const history = { entries: { lab1: { rosterTimes: { time: '', status, due: '' } } } };
  const policy = { penalty: late, due: parseMoment(due), extendedDue: parseMoment(ownDue ?? '') };
  const attempt = { sender: {}, moment: at && parseMoment(at), isLate, history };
  const time = judgeLateness(attempt, 'lab1', policy, false);
  return explainUnknownPenalty(time, late) ? 'doubt' : applyPenalty(80, time, late).points;
}

const extend = (day: string) => `Submitted for grading - Extension granted until: ${day}, 23:59`;

test.each([
  [{ at: '2026-03-04 23:59:40' }, 80],
  [{ at: '2026-03-05 00:00' }, 72],
  [{ at: '2026-03-05 23:59' }, 72],
  [{ at: '2026-03-06 00:00' }, 64],
  [{ at: '2026-04-06 00:00' }, 0],
  [{ at: '2026-03-05 00:59', late: '5/hour' }, 75],
  [{ at: '2026-03-05 01:00', late: '5/hour' }, 70],
  [{ at: '2026-03-09 00:00', late: '20%' }, 64],
  [{ at: '2026-03-09 00:00', late: '0' }, 80],
  [{ at: '2026-03-06 12:00', ownDue: '2026-03-06 12:00' }, 80],
  [{ at: '2026-03-06 12:01', ownDue: '2026-03-06 12:00' }, 72],
  [{ at: '2026-03-06 12:00', status: extend('6 March 2026') }, 80],
  [{ at: '2026-03-04 12:00', status: extend('2 March 2026') }, 80],
  [{ at: '2026-03-05 04:59Z', due: `${DUE} -05:00` }, 80],
  [{ at: '2026-03-05 05:00Z', due: `${DUE} -05:00` }, 72],
  [{ at: '2026-03-04 12:00', ownDue: '2026-03-02 12:00' }, 80],
  [{ at: '2026-03-06 17:00Z', due: `${DUE} -05:00`, ownDue: '2026-03-06 12:00' }, 80],
  [{ at: '2026-03-05 05:00Z' }, 'doubt'],
  [{}, 'doubt'],
  [{ isLate: false }, 80],
  [{ isLate: true }, 'doubt'],
  [{ isLate: true, late: '20%' }, 64],
  [{ isLate: true, late: '20%', ownDue: '2026-03-06 12:00' }, 'doubt'],
])('an 80-point attempt with %j scores %s', (attempt, left) => expect(judge(attempt)).toBe(left));

const createRecord = (given: string, more = {}) => ({
  rosterRow: { lab1: given },
  writtenScores: { lab1: [5, 7] },
  manualEdits: {},
  grades: [{ columnKey: 'lab1', score: 9 }],
  ...more,
});

test.each([
  ['', {}, '9'],
  ['Needs Grading', {}, '9'],
  ['5.00', {}, '9'],
  ['6', {}, '6'],
  ['EX', {}, 'EX'],
  ['7', { manualEdits: { lab1: '3' } }, '3'],
  ['7', { grades: [] }, '7'],
])('gradebook value "%s" with %j produces the cell "%s"', (given, more, cell) =>
  expect(composeCell(createRecord(given, more), 'lab1')).toBe(cell),
);

test('an old computed score counts as manual once a newer score has been imported', () => {
  const record = createRecord('');
  const cells = ['5', '7', '5'].map((lab1) => {
    applyRosterRow(record, { lab1 }, ['lab1']);
    return composeCell(record, 'lab1');
  });
  expect(cells).toEqual(['9', '9', '5']);
});

test('an overwritten manual grade stays overwritten until the gradebook changes', () => {
  const record = createRecord('0', { manualEdits: { lab1: '3' } });
  overwriteManualGrade(record, 'lab1');
  const cells = ['0', '1', '0'].map((lab1) => {
    applyRosterRow(record, { lab1 }, ['lab1']);
    return composeCell(record, 'lab1');
  });
  expect(cells).toEqual(['9', '1', '0']);
});

test('only a new manual grade in the gradebook replaces a manual grade in the table', () => {
  const take = (lab1: string) =>
    applyRosterRow(createRecord('2', { manualEdits: { lab1: '3' } }), { lab1 }, ['lab1']);
  expect(['2', '3', '7', '', '4'].map(take)).toEqual([[], [], [], [], ['lab1']]);
});
