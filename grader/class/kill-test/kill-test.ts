/** Repeatedly kills a class grading run, and checks that no grade is lost or duplicated. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { bundlePrograms } from '../../engine/parent/bundle/host-bundle.ts';
import { ROOT } from '../../course/paths.ts';
import { parseCsv } from '../tables/csv.ts';
import { killTestScore, killTestStudent } from './kill-test-child.ts';

export type KillTestOutcome = {
  readonly kills: number;
  /** The number of kills that happened within 50 ms of a write. */
  readonly nearWrite: number;
  readonly classes: number;
  /** What went wrong, if anything did. */
  readonly problem?: string;
};

const STUDENTS = 30;
const NEAR_MS = 50;
/**
 * The maximum delay before a random kill. It's measured from process launch, so some kills happen
 * before the first grade is saved.
 */
const MAX_LIFE_MS = 900;

const childSource = (): string => {
  const file = JSON.stringify(path.join(ROOT, 'grader/class/kill-test/kill-test-child.ts'));
  return (
    // The archive and encoding libraries call `require` for Node built-ins, even when bundled.
    `globalThis.require = (await import('node:module')).createRequire(import.meta.url);\n` +
    `const { gradeKillTestClass } = await import(${file});\n` +
    `await gradeKillTestClass(process.argv[2] ?? '', ${STUDENTS});`
  );
};

/** Returns the table's scores, or an error message if the table is wrong. */
export function readKillTestTable(text: string): (number | undefined)[] | string {
  const [, ...rows] = parseCsv(text);
  const names = rows.map(([student]) => student);
  const expected = Array.from({ length: STUDENTS }, (_, index) => killTestStudent(index));
  const missing = expected.find((name) => !names.includes(name));
  if (missing !== undefined) return `the row for ${missing} was lost`;
  const double = names.find((name, i) => names.indexOf(name) !== i);
  if (double !== undefined) return `${double} has two rows`;
  const scores = expected.map((name) => rows[names.indexOf(name)]?.[1] ?? '');
  const wrong = scores.findIndex((one, i) => one !== '' && Number(one) !== killTestScore(i));
  if (wrong >= 0) return `${expected[wrong]} has a different student's score, ${scores[wrong]}`;
  return scores.map((one) => (one === '' ? undefined : Number(one)));
}

const sizeOf = (file: string): number => fs.statSync(file, { throwIfNoEntry: false })?.size ?? 0;

/** Waits until it's time to kill the process. Returns true if it has already exited. */
async function waitForMoment(journal: string, isNear: boolean, ended: Promise<unknown>) {
  let hasEnded = false;
  void ended.then(() => (hasEnded = true));
  const size = sizeOf(journal);
  if (!isNear) await Promise.race([ended, sleep(Math.random() * MAX_LIFE_MS)]);
  while (isNear && !hasEnded && sizeOf(journal) === size) await sleep(1);
  if (isNear) await Promise.race([ended, sleep(Math.random() * NEAR_MS)]);
  return hasEnded;
}

/** Checks for lost or duplicated grades after a kill. */
function findProblem(folder: string, before: readonly (number | undefined)[]) {
  const table = path.join(folder, 'grades.csv');
  if (!fs.existsSync(table)) return { scores: before };
  const scores = readKillTestTable(fs.readFileSync(table, 'utf8'));
  if (typeof scores === 'string') return { problem: scores, scores: before };
  const lost = before.findIndex((score, i) => score !== undefined && scores[i] === undefined);
  if (lost >= 0) return { problem: `the grade for ${killTestStudent(lost)} was lost`, scores };
  const lines = fs.readFileSync(path.join(folder, 'grades.jsonl'), 'utf8').split('\n');
  const whole = lines.filter((line) => line.endsWith('}'));
  if (new Set(whole).size < whole.length) return { problem: 'a grade was saved twice', scores };
  return { scores };
}

/** Half of the kills happen within 50 ms of a write, and the rest at random times. */
export async function runKillTest(
  kills: number,
  onKill: (done: number) => void = () => {},
): Promise<KillTestOutcome> {
  const top = fs.mkdtempSync(path.join(os.tmpdir(), 'class-kills-'));
  const program = await bundlePrograms({ class: childSource() });
  const done = { kills: 0, nearWrite: 0, classes: 0 };
  try {
    while (done.kills < kills) {
      const folder = path.join(top, String(done.classes++));
      fs.mkdirSync(folder);
      let scores: readonly (number | undefined)[] = [];
      for (let hasEnded = false; !hasEnded;) {
        const child = spawn(process.execPath, [path.join(program, 'class.mjs'), folder]);
        const ended = once(child, 'exit');
        const isNear = done.kills % 2 === 0;
        const journal = path.join(folder, 'grades.jsonl');
        // After the last kill, let grading run to completion.
        hasEnded = done.kills >= kills || (await waitForMoment(journal, isNear, ended));
        if (!hasEnded) {
          child.kill('SIGKILL');
          if (isNear) done.nearWrite++;
          onKill(++done.kills);
        }
        await ended;
        const now = findProblem(folder, scores);
        if (now.problem !== undefined) return { ...done, problem: now.problem };
        scores = now.scores;
      }
      const left = scores.findIndex((score) => score === undefined);
      if (left >= 0 || scores.length !== STUDENTS)
        return {
          ...done,
          problem: `${killTestStudent(Math.max(0, left))} has no grade at the end`,
        };
    }
    return done;
  } finally {
    fs.rmSync(top, { recursive: true, force: true });
  }
}
