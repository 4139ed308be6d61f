import { describe, expect, test } from 'vitest';
import { hoursLeft, progressLines } from '../../../formats/text/progress-lines.ts';
import type { CourseState } from '../../../practice/read-progress.ts';
import { findUnfinishedLab, computeLabStatus } from '../../../engine/parent/score/lab-status.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';
import { LABS, type Lab } from '../../../labs/index.ts';

const style = createStyle({ env: {}, tty: false, columns: 80, platform: 'linux' });

/** A course with these Lab 1 step states. Lab 4 part A is started, and a dependency has changed. */
const courseWith = (steps: Readonly<Record<string, 'complete' | 'broken'>>): CourseState[] =>
  LABS.filter(({ elective }) => !elective).map((lab) => ({
    lab,
    points: 0,
    status: computeLabStatus({
      lab,
      record: new Map(Object.entries({ lab1: steps, lab4: BEGUN }[lab.id] ?? {})),
      outdatedSteps: lab.id === 'lab4' ? ['A1'] : [],
    }),
  }));

function passAll(lab: Lab, ...outdatedSteps: string[]): CourseState {
  const steps = lab.parts.flatMap((part) => part.steps.map(({ id }) => [id, 'complete'] as const));
  const status = computeLabStatus({ lab, record: new Map(steps), outdatedSteps });
  return { lab, points: 100, status };
}

const BEGUN = { A1: 'complete' } as const;
const HALF = { A1: 'complete', A2: 'complete', A3: 'complete', A4: 'broken' } as const;

test('progress shows what is done, what comes next, and what to recheck', () => {
  const lines = progressLines(courseWith(HALF), LABS[0], style);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  expect(lines.join('\n')).toMatchInlineSnapshot(`
    "                           points     left
    Lab 1  RPC                  0/100  10–15 h   A ✗  B ·  C ·  D ·  E ·
    Lab 2  MapReduce            0/100   7–13 h   A ·  B ·  C ·  D ·  E ·
    Lab 3  Raft                 0/100  20–34 h   A ·  B ·  C ·  D ·  E ·
    Lab 4  Key-value store      0/100  14–23 h   A 1/3  B ·  C ·  D ·
           Not graded since your last edit: part A. To check: npm run grade lab4a
    Lab 5  Sharded store        0/100  17–24 h   A ·  B ·  C ·  D ·

    Next: step A4 (back off, with jitter) of Lab 1. It failed when it was last
    graded.
      The assignment: labs/lab1-rpc/README.md, "Part A"
      To grade it:    npm run grade lab1a4
      On every save:  npm start lab1a4

    Estimated time left: 1 h for part A of Lab 1, 68–109 h for all labs."
  `);
});

test("a step that was once complete doesn't count toward the hours left", () => {
  const [all, half] = [courseWith({}), courseWith(HALF)].map((labs) =>
    hoursLeft(labs.slice(0, 1).map(({ status }) => status)),
  );
  expect(all).toEqual([12, 18]);
  expect(half?.[1]).toBeLessThan(18);
});

test('after a complete lab, the next one follows, even if an earlier one is open', () => {
  const [lab1, lab2, lab3, lab4] = LABS;
  const findAfter = (done: Lab | undefined, last: Lab | undefined): Lab | undefined => {
    const labs = courseWith({}).map((one) => (one.lab === done ? passAll(one.lab) : one));
    return findUnfinishedLab(
      labs,
      labs.find(({ lab }) => lab === last),
    )?.lab;
  };
  expect(findAfter(lab2, lab2)).toBe(lab3);
  expect(findAfter(LABS[4], LABS[4]), 'a started lab comes before a skipped one').toBe(lab4);
  expect(findAfter(lab1, lab1)).toBe(lab2);
  expect(findAfter(lab1, undefined), 'without a current lab, a started one is next').toBe(lab4);
});

describe('a student who skips Lab 1', () => {
  const [lab1, , lab3, , , lab6] = LABS;
  const untouched = (lab) => ({ lab, points: 0, status: computeLabStatus({ lab }) });
  const required = LABS.filter(({ elective }) => !elective).map(untouched);
  const describeNext = (labs, current) =>
    progressLines(labs, current, style)
      .slice(labs.length + 2)
      .join('\n');

  test('is offered the three ways in before grading anything', () => {
    expect(describeNext(required, undefined)).toMatch(/lab1-rpc.*\n.*lab3-raft.*\n.*lab6-gossip/);
    expect(describeNext(required, lab1)).not.toContain('lab3-raft');
  });

  test("isn't told the hours of the skipped labs", () => {
    expect(describeNext(required, lab3)).toMatch(/of Lab 3\.[^]*, 20–34 h for all of Lab 3\.$/);
  });

  test('chooses what follows a complete Lab 6', () => {
    expect(describeNext([...required, passAll(lab6)], lab6)).toMatchInlineSnapshot(`
      "Everything that you have started is complete. If you want more:
        New to the field: labs/lab1-rpc/README.md#first-ten-minutes
        Here for Raft:    labs/lab3-raft/README.md#if-this-is-your-first-lab"
    `);
  });
});

test("a lab with outdated passes isn't shown as done", () => {
  const labs = courseWith({}).map(({ lab }) => passAll(lab));
  expect(progressLines(labs, undefined, style).at(-1)).toBe('All labs are complete.');
  const old = labs.map(({ lab }) => passAll(lab, 'A1'));
  expect(progressLines(old, undefined, style).join('\n')).not.toMatch(/done|complete/);
});

test.each([
  ['2-3', [2, 3]],
  ['2 to 3 hours', [2, 3]],
  ['about 1.5', [1.5, 1.5]],
  ['', [0, 0]],
])('hours can be written as "%s"', (hours, expected) => {
  const part = { hours, steps: [{}] };
  const status = { requiredParts: [part], steps: [{ part, state: 'incomplete' }] };
  expect(hoursLeft([status])).toEqual(expected.map(Math.round));
});
