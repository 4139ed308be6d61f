/**
 * Measures how the cost of grading a class depends on `--jobs` and on the number of students. The
 * tables must be byte-identical. Memory is the sum of all processes' resident sizes.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { readCourseSources } from '../../course/course-sources.ts';
import { ROOT, solutionFolder } from '../../course/paths.ts';
import { listAlternates } from '../../programs/implementations.ts';
import { writeFileAtomic } from '../../util/write-file-atomic.ts';
import { findLab } from '../../labs/run-scenario.ts';
import { parseTimes } from './grades/course-copy.ts';

export type ClassCost = {
  readonly seconds: number;
  readonly peakMib: number;
  readonly table: Buffer;
};

const LAB = findLab('lab1');
/** Simulated students omit different files, so that submissions of the same design still differ. */
const OMITTED = ['', 'sealed-net.ts', 'durable-client.ts', 'payments.ts'];
const SAMPLE_MS = 250;

/** Reads a program as a self-contained submission, copying in any files from other designs. */
function readDesign(folder: string): [name: string, text: string][] {
  return [...readCourseSources(folder)]
    .filter(([name]) => name.endsWith('.ts') && !LAB.given.includes(name))
    .map(([name, source]) => {
      const borrowed = /from '(\.\.\/\w[^']*)'/.exec(source)?.[1];
      const text = borrowed ? fs.readFileSync(path.join(folder, borrowed), 'utf8') : source;
      return [name, text.replaceAll(/(\.\.\/)+labs\/lab1-rpc\//g, './')];
    });
}

function writeClass(folder: string, students: number): void {
  const others = listAlternates(LAB).map(({ entry }) => path.dirname(entry));
  const designs = [solutionFolder(LAB), ...others].map(readDesign);
  for (let i = 0; i < students; i++)
    for (const [name, text] of designs[i % designs.length] ?? [])
      if (name !== OMITTED[Math.floor(i / designs.length)])
        writeFileAtomic(path.join(folder, `s${i}`, 'labs', LAB.folder, name), `${text}// ${i}\n`);
}

/** Adds up the resident memory of a process's descendants, in MiB. */
function measureMemory(root: number): number {
  const lines = execFileSync('ps', ['-A', '-o', 'pid,ppid,rss'], { encoding: 'utf8' }).split('\n');
  const rows = lines.map((line) => line.trim().split(/\s+/).map(Number));
  const sumBelow = (parent: number): number =>
    rows.reduce(
      (sum, [pid = 0, ppid, kib = 0]) => sum + (ppid === parent ? kib + sumBelow(pid) : 0),
      0,
    );
  return sumBelow(root) / 1024;
}

/** Runs the real command on Lab 1 with one seed. It needs a POSIX shell and `ps`. */
export async function measureClass(
  students: number,
  jobs: number,
  flags: readonly string[] = [],
): Promise<ClassCost> {
  const top = fs.mkdtempSync(path.join(os.tmpdir(), 'class-jobs-'));
  try {
    const [download, out] = [path.join(top, 'submissions'), path.join(top, 'grades.csv')];
    writeClass(download, students);
    const args = ['class', download, LAB.id, '--seeds', '1', '--jobs', `${jobs}`, '--out', out];
    const command = [process.execPath, 'grader/start.mjs', ...args, ...flags];
    const child = spawn('sh', ['-c', '"$@" 2>&1 && times', 'sh', ...command], { cwd: ROOT });
    let [output, peakMib] = ['', 0];
    child.stdout.on('data', (data: Buffer) => (output += data.toString()));
    const sample = (): number => (peakMib = Math.max(peakMib, measureMemory(child.pid ?? -1)));
    const timer = setInterval(sample, SAMPLE_MS);
    const [code] = await once(child, 'close').finally(() => clearInterval(timer));
    if (code !== 0) throw new Error(`the class wasn't graded: ${output}`);
    const table = fs.readFileSync(out);
    // Require every program to earn points. A program that fails to build takes almost no time to
    // grade, which would skew the measurement.
    if (String(table).match(/^s\d+,[1-9]/gm)?.length !== students)
      throw new Error(`not every program earned points: ${String(table)}`);
    return { seconds: parseTimes(output), peakMib, table };
  } finally {
    fs.rmSync(top, { recursive: true, force: true });
  }
}
