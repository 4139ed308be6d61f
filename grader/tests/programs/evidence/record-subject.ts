/** Has the grader run, shrink and record a student's program, as its commands do. */
import assert from 'node:assert';
import fs from 'node:fs';
import path from 'node:path';
import { addEvidence } from '../../../engine/parent/explain/add-evidence.ts';
import { tryRecording } from '../../../engine/parent/explain/record-execution.ts';
import { shrinkFailures } from '../../../engine/parent/explain/shrink-failures.ts';
import { traceWholeRuns } from '../../../engine/parent/explain/trace-whole-runs.ts';
import { finishGrade, grade, type SuitePool } from '../../../engine/parent/grade.ts';
import type { GradedScenario } from '../../../engine/parent/score/score.ts';
import { openSubmission, type Program } from '../../../engine/parent/submission/submission.ts';
import type { RunWithTrace, TracedRun } from '../../../engine/protocol/messages.ts';
import type { Recording } from '../../../engine/protocol/recording.ts';
import { createSeed } from '../../../engine/protocol/seeds.ts';
import { runOnce, runScript, type RunOptions } from '../../../engine/run/run.ts';
import type { LabKit, RunOutcome } from '../../../kit/lab-kit.ts';
import type { Lab } from '../../../kit/manifest.ts';
import { loadKit } from '../../../labs/run-scenario.ts';
import { readGivenFiles } from '../../../programs/answers/answers.ts';
import { writeFiles } from '../../support/temp-folder.ts';

/** A student's program and a scenario to audit. */
export type Subject = {
  readonly lab: Lab;
  readonly pool: SuitePool;
  /** Where to create the student's `labs/` folder. */
  readonly folder: string;
  /** The student's files, by name. */
  readonly files: Readonly<Record<string, string>>;
  readonly scenario: string;
};

type Hooks = Pick<RunOptions, 'kit' | 'program' | 'watchdog' | 'observers'>;

export type RecordedSubject = {
  readonly subject: Subject;
  readonly kit: LabKit;
  /** The shrunk run, if the scenario failed. */
  readonly run: RunWithTrace;
  readonly recording: Recording;
  /** If the scenario failed, its result, with the evidence for a report. */
  readonly row?: GradedScenario;
  /** Repeats the run in this process. */
  readonly repeat: (hooks: Hooks) => Promise<RunOutcome>;
};

type BuiltProgram = { readonly entry: string; readonly program: Program };

export async function buildStudentProgram(subject: Subject): Promise<BuiltProgram> {
  const { lab, folder, files } = subject;
  const own = path.join(fs.mkdtempSync(path.join(folder, 'student-')), 'labs', lab.folder);
  writeFiles(own, { ...Object.fromEntries(readGivenFiles(lab)), ...files });
  const entry = path.join(own, 'index.ts');
  return { entry, program: (await openSubmission(lab, entry, 'solution')).program };
}

/** Runs a scenario's first seed. Returns undefined if the program hangs. */
export async function runFirstSeed(
  { pool, scenario }: Subject,
  program: Program,
): Promise<TracedRun | undefined> {
  const outcome = await pool.workers.run(program, {
    type: 'run',
    scenario,
    seeds: [{ number: 1, seed: createSeed(scenario, 1) }],
    studentLabs: [],
    keepGoing: true,
    rerunRate: 0,
    tracesPasses: true,
    tailSize: 200_000,
  });
  if (outcome.kind !== 'result') return undefined;
  return outcome.result.passing ?? outcome.result.failures[0];
}

async function explainFailure(
  { lab, pool, scenario }: Subject,
  { entry, program }: BuiltProgram,
  kit: LabKit,
): Promise<GradedScenario> {
  const { workers, suite } = pool;
  const options = { target: { lab }, entry, base: 'solution', only: scenario } as const;
  const { rows } = await finishGrade(grade(options, pool));
  const [shrunk] = await shrinkFailures(
    rows,
    suite,
    kit,
    (_, task) => workers.run(program, task),
    () => {},
  );
  assert(shrunk);
  return traceWholeRuns(await addEvidence(shrunk, program, workers, 'proof'), program, workers);
}

export async function recordSubject(subject: Subject): Promise<RecordedSubject> {
  const { lab, pool, scenario: id } = subject;
  const kit = await loadKit(lab.id);
  const built = await buildStudentProgram(subject);
  const first = await runFirstSeed(subject, built.program);
  const scenario = pool.suite.find((entry) => entry.id === id)?.scenario;
  assert(first && scenario, `${id} didn't run`);

  const row = first.run.violation && (await explainFailure(subject, built, kit));
  const { shrunkRun, trace = first } = row?.failure ?? {};
  const run = shrunkRun ?? trace;
  const rerun = shrunkRun
    ? { script: shrunkRun.script, rules: shrunkRun.rules, options: shrunkRun.options }
    : { scenario: id, seed: trace.seed, studentLabs: [] };
  const recording = await tryRecording(pool.workers, built.program, rerun, run.run, 'whole');
  assert(typeof recording !== 'string', `the recording failed: ${recording}`);

  const repeat = (hooks: Hooks): Promise<RunOutcome> =>
    rerun.script ? runScript({ ...rerun, ...hooks }) : runOnce({ ...rerun, scenario, ...hooks });
  return { subject, kit, run, recording, ...(row && { row }), repeat };
}
