import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { buildProgramAfter } from '../../../programs/answers/answers.ts';
import { findSkeleton } from '../../../course/skeletons.ts';
import { LAUNCHER_FILE } from '../../../course/install/places.mjs';
import { ROOT } from '../../../course/paths.ts';
import { listStudentFiles } from '../../../engine/parent/submission/provided-files.ts';
import { CI_VARIABLES } from '../../../util/ci-variables.ts';
import { LABS, type Lab } from '../../../labs/index.ts';
import { readSolution } from '../../browser/read-solution.ts';

const COPIED = [
  'grader',
  'labs',
  'notes',
  'solutions',
  'package.json',
  'tsconfig.json',
  'vitest.config.ts',
];
const START_FILE = 'grader/start.mjs';

/**
 * A shell script that runs a command and then `times`, which prints the CPU time of the whole
 * process tree. The trap keeps the shell alive after Ctrl-C, so that `times` still runs.
 */
const TIMED_COMMAND = 'trap : INT; "$@" 2>&1; times >&2';

/** Parses the children's user plus system time, in seconds, from the output of `times`. */
export function parseTimes(text: string): number {
  const times = [...text.matchAll(/(\d+)m\s*([\d.,]+)s/g)].slice(-2);
  if (times.length < 2) throw new Error(`the shell has not said how long a grade took: ${text}`);
  const toSeconds = ([, minutes, seconds = '']: RegExpMatchArray): number =>
    60 * Number(minutes) + Number(seconds.replace(',', '.'));
  return times.reduce((sum, time) => sum + toSeconds(time), 0);
}

export type TimedGrade = { readonly seconds: number; readonly output: string };

/** A temporary copy of the course with unsolved labs, so that benchmarks don't touch real work. */
export class CourseCopy {
  readonly folder = fs.mkdtempSync(path.join(os.tmpdir(), 'bench-'));
  readonly #startFile: string;
  #editCount = 0;

  /** A workspace installs its packages during its first command. */
  constructor(kind: 'clone' | 'workspace' = 'clone') {
    this.#startFile = kind === 'clone' ? START_FILE : LAUNCHER_FILE;
    if (kind === 'clone') this.#copyClone();
    else execFileSync(process.execPath, [path.join(ROOT, START_FILE), 'init', this.folder]);
  }

  #copyClone(): void {
    const filter = (file: string): boolean => path.basename(file) !== 'node_modules';
    for (const name of COPIED)
      fs.cpSync(path.join(ROOT, name), this.#path(name), { recursive: true, filter });
    fs.mkdirSync(this.#path('node_modules'));
    for (const name of fs.readdirSync(path.join(ROOT, 'node_modules')))
      if (name !== '.cache')
        fs.symlinkSync(path.join(ROOT, 'node_modules', name), this.#path(`node_modules/${name}`));
    fs.copyFileSync(path.join(ROOT, 'package-lock.json'), this.#path('package-lock.json'));
    for (const file of listStudentFiles(LABS)) {
      const skeleton = findSkeleton(file);
      if (skeleton !== undefined) fs.writeFileSync(this.#path(file), skeleton);
    }
  }

  #path(file: string): string {
    return path.join(this.folder, file);
  }

  copyFile(from: string, to: string): void {
    fs.copyFileSync(this.#path(from), this.#path(to));
  }

  /** Writes the program that the worked answers have after `step`, next to `entry`. */
  writeAnswer(lab: Lab, step: string, entry: string): void {
    const folder = path.dirname(this.#path(entry));
    fs.mkdirSync(folder, { recursive: true });
    for (const [name, text] of buildProgramAfter(lab, step))
      fs.writeFileSync(path.join(folder, name), text);
  }

  /** Puts a lab's solution in `labs/`, as if the student had written it. */
  solve(lab: Lab): void {
    for (const [file, text] of Object.entries(readSolution(lab)))
      fs.writeFileSync(this.#path(file), text.replaceAll(`../../labs/${lab.folder}/`, './'));
  }

  /** Changes a program's code, but not its behavior. */
  edit(file: string): void {
    fs.appendFileSync(this.#path(file), `Math.abs(${this.#editCount++});\n`);
  }

  /** Deletes the cached results, so that the next grading run starts cold. */
  forgetGrades(): void {
    fs.rmSync(this.#path('.grades'), { recursive: true, force: true });
  }

  /**
   * Runs the `grade` command with one host and no CI variables, and measures its CPU time.
   * @param until interrupts the command as soon as its output matches
   */
  grade(args: readonly string[], until?: RegExp): Promise<TimedGrade> {
    return this.run(['grade', ...args, '--jobs', '1'], until);
  }

  /** Like `grade`, but for any command. */
  run(args: readonly string[], until?: RegExp): Promise<TimedGrade> {
    const command = [process.execPath, this.#startFile, ...args];
    const isKept = ([name]: [string, unknown]): boolean =>
      !CI_VARIABLES.includes(name) && !name.startsWith('npm_config_');
    const inherited = Object.fromEntries(Object.entries(process.env).filter(isKept));
    const child = spawn('sh', ['-c', TIMED_COMMAND, 'sh', ...command], {
      cwd: this.folder,
      env: {
        ...inherited,
        INIT_CWD: this.folder,
        FORCE_COLOR: '0',
        NO_COLOR: '1',
        LC_ALL: 'C.UTF-8',
        SECOND_LOOK: 'off',
      },
      stdio: 'pipe',
      // Use a separate process group, so that SIGINT reaches every process, as Ctrl-C does.
      detached: true,
    });
    const interrupt = (): void => void (child.pid && process.kill(-child.pid, 'SIGINT'));
    const leave = (): void => {
      interrupt();
      this.remove();
      process.exit(130);
    };
    process.once('SIGINT', leave);
    let [output, times] = ['', ''];
    child.stdout.on('data', (data: Buffer) => {
      const wasPrinted = until?.test(output);
      output += data.toString();
      if (!wasPrinted && until?.test(output)) interrupt();
    });
    child.stderr.on('data', (data: Buffer) => (times += data.toString()));
    return new Promise<void>((resolve, reject) => {
      child.on('error', reject).on('close', () => resolve());
    })
      .then(() => ({ seconds: parseTimes(times), output }))
      .finally(() => process.removeListener('SIGINT', leave));
  }

  remove(): void {
    fs.rmSync(this.folder, { recursive: true, force: true });
  }
}
