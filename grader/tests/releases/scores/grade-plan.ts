import { execFile } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { ROOT } from '../../../course/paths.ts';
import { unpackRelease } from '../../support/releases/recording.ts';

export type PlannedSubmission = {
  readonly name: string;
  readonly entry: string;
  /** The steps whose built-in scenarios to run. */
  readonly steps: readonly string[];
  /** The folder of a custom suite to run too. */
  readonly suite: string | undefined;
  readonly mayNotBuild?: boolean;
};

/** A lab's submissions. Their paths are relative to the folder in which `files` are written. */
export type GradingPlan = {
  readonly files: Readonly<Record<string, string>>;
  readonly submissions: readonly PlannedSubmission[];
};

/** Maps `SCENARIO, PROGRAM` to a result such as `pass 5/5`. */
export type Verdicts = Readonly<Record<string, string>>;

/** Where a plan finds the release's recorded files. */
export const RECORDING_FOLDER = 'recorded';

/** Runs a script of this folder, and parses what it prints. */
export async function runScript(name: string, ...args: string[]) {
  const line = ['--import=tsx', path.join(import.meta.dirname, name), ...args];
  const options = { cwd: ROOT, maxBuffer: Infinity };
  return JSON.parse((await promisify(execFile)(process.execPath, line, options)).stdout);
}

/** Grades a release's submissions with the engine in the folder `course`. */
export async function gradePlan(
  course: string,
  release: string,
  labId: string,
  { files, submissions }: GradingPlan,
): Promise<Verdicts> {
  using folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'scores-'));
  unpackRelease(release, path.join(folder.path, RECORDING_FOLDER));
  const written = { ...files, 'submissions.json': JSON.stringify(submissions) };
  for (const [name, text] of Object.entries(written)) {
    const file = path.join(folder.path, name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, text);
  }
  return await runScript('grade-submissions.ts', course, labId, folder.path);
}
