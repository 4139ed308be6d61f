/**
 * Measures the overhead of the `class` command, excluding grading and Node's startup, for 300 and
 * 3,000 students. The command reads a Brightspace download for Lab 1, matches students by name,
 * fills in a column and writes the reports.
 */
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { zipSync } from 'fflate';
import { listLabFiles } from '../../engine/parent/submission/dependency-labs.ts';
import { ROOT, solutionFolder } from '../../course/paths.ts';
import { findLab } from '../../labs/run-scenario.ts';

/** The cost of one `class` run, excluding the cost of starting Node and loading the course. */
type ClassCost = {
  readonly graded: number;
  readonly seconds: number;
  readonly megabytes: number;
};

const SIZES = [300, 3000] as const;
/** The limit on how much CPU time and memory may grow with ten times as many students. */
const MAX_RATIO = 12;

const SYLLABLES = ['an', 'ka', 'li', 'mar', 'os', 'ra', 'sen', 'to', 'vik', 'zo'];

/** Many students share a first name or a last name, but no two share both. */
function createName(index: number): { first: string; last: string } {
  const spell = (number: number): string =>
    [...`${number}`.padStart(2, '0')].map((digit) => SYLLABLES[Number(digit)]).join('');
  return { first: `E${spell(index % 50)}`, last: `B${spell(Math.floor(index / 50))}` };
}

/** Writes a roster and a Brightspace-style download: a zip that contains one zip per student. */
function writeClass(top: string, students: number): void {
  const lab = findLab('lab1');
  const sources = listLabFiles(lab).written.map(
    (name) => [name, fs.readFileSync(path.join(solutionFolder(lab), name), 'utf8')] as const,
  );
  const names = Array.from({ length: students }, (_, i) => createName(i));
  const uploads = names.map(({ first, last }, i) => {
    const files = sources.map(([name, text]) => [name, Buffer.from(`${text}// ${i}\n`)]);
    const folder = `${51_001 + i}-7310 - ${first} ${last} - Mar 4, 2026 1012 AM`;
    return [`${folder}/lab1.zip`, zipSync(Object.fromEntries(files), { level: 1 })];
  });
  fs.mkdirSync(top);
  fs.writeFileSync(path.join(top, 'class.zip'), zipSync(Object.fromEntries(uploads), { level: 0 }));
  const rows = names.map(({ first, last }, i) => `#s${1000 + i},${last},${first},,#\r\n`);
  const header = 'Username,Last Name,First Name,Lab 1 Points Grade,End-of-Line Indicator\r\n';
  fs.writeFileSync(path.join(top, 'roster.csv'), header + rows.join(''));
}

/** Measures one run in a new process, so that earlier runs don't affect its memory usage. */
async function measure(top: string, students: number): Promise<ClassCost> {
  writeClass(top, students);
  const args = ['--import', 'tsx', 'grader/cli/commands/class/class-size-child.ts', top, 'lab1'];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: ROOT });
  const cost = JSON.parse(stdout.trim().split('\n').at(-1) ?? '') as ClassCost;
  if (cost.graded !== students) throw new Error(`${cost.graded} of ${students} were graded`);
  return cost;
}

export type ClassSizeResult = { readonly text: string; readonly isFine: boolean };

export async function benchClassSize(): Promise<ClassSizeResult[]> {
  const top = fs.mkdtempSync(path.join(os.tmpdir(), 'class-size-'));
  try {
    const small = await measure(path.join(top, 'small'), SIZES[0]);
    const large = await measure(path.join(top, 'large'), SIZES[1]);
    const units = { seconds: 's of processor time', megabytes: 'MB of memory' } as const;
    return (['seconds', 'megabytes'] as const).map((what) => {
      const ratio = large[what] / small[what];
      const text =
        `3,000 students take ${large[what].toFixed(1)} ${units[what]}, ${ratio.toFixed(1)} × the ` +
        `${small[what].toFixed(1)} of 300 (at most ${MAX_RATIO} ×)`;
      return { text, isFine: ratio <= MAX_RATIO };
    });
  } finally {
    fs.rmSync(top, { recursive: true, force: true });
  }
}
