import type { TaskRunner } from '../pool/host-pool.ts';
import type { ExceededLimit, ReplayTask, RunTask, Seed } from '../../protocol/messages.ts';
import type { Program } from '../submission/submission.ts';
import { SAMPLE_ROWS } from '../../run/event-sampler.ts';
import { isPrint, type Print } from '../../protocol/print-log.ts';
import type { GradedScenario } from '../score/score.ts';

const MAX_CPU_MS = 4000;
/** How long to let a hanging event run in order to collect its debug output. */
const HANG_CPU_MS = 1000;

type Runner = Pick<TaskRunner, 'run'>;

/** Reruns a task that hung, and returns its debug output if it hangs at the same point again. */
async function collectPrints(
  task: RunTask | ReplayTask,
  { kind, at }: ExceededLimit,
  program: Program,
  runner: Runner,
): Promise<readonly Print[] | undefined> {
  if (kind === 'slow' || !/console|trace/.test(program.code)) return undefined;
  const rerun = await runner.run(program, { ...task, hangsAt: at });
  return rerun.kind === 'hung' && rerun.exceeded.at === at ? rerun.prints : undefined;
}

/** Recovers the program's debug output when the replay of a saved failure hangs. */
export async function addPrintsBeforeKill(
  row: GradedScenario,
  task: ReplayTask,
  program: Program,
  runner: Runner,
): Promise<GradedScenario> {
  const { failure } = row;
  if (!failure?.exceeded || failure.eventsBeforeKill) return row;
  const limited = { ...task, maxCpuMs: MAX_CPU_MS };
  const prints = await collectPrints(limited, failure.exceeded, program, runner);
  return prints?.length
    ? { ...row, failure: { ...failure, eventsBeforeKill: prints, hasLastPrints: true } }
    : row;
}

/** Creates a task that repeats one seed to collect its last events. */
const createRerunTask = (scenario: string, seed: Seed, program: Program): RunTask => ({
  type: 'run',
  scenario,
  seeds: [seed],
  keepGoing: false,
  rerunRate: 0, // Skip the determinism check.
  tracesPasses: true, // The rerun stops before anything fails, so it counts as passing.
  tailSize: SAMPLE_ROWS,
  studentLabs: program.studentLabs.map((lab) => lab.id),
  maxCpuMs: MAX_CPU_MS,
});

/**
 * Reruns a seed to recover the events that were lost when its worker process was killed. To save
 * time, the rerun stops just before the hanging event, or after the first 5% of a slow run. Unless
 * the run was just slow, a second rerun collects the debug output, including anything that the
 * hanging event printed.
 */
export async function addEventsBeforeKill(
  row: GradedScenario,
  program: Program,
  runner: Runner,
): Promise<GradedScenario> {
  const { id, failure } = row;
  const { exceeded, seed } = failure ?? {}; // `exceeded.at` is the virtual time of the kill.
  if (!failure || failure.eventsBeforeKill || !seed || !exceeded?.events) return row;

  const task = createRerunTask(id, { number: seed.number, seed: seed.text }, program);
  const at = exceeded.kind === 'slow' ? exceeded.at / 20 : exceeded.at - 0.001;
  const earlyStop = { at, graceEvents: 0 };
  const rerun = exceeded.at > 0 ? await runner.run(program, { ...task, earlyStop }) : undefined;
  if (rerun && rerun.kind !== 'result') return row;
  const events = rerun?.result.passing?.tail ?? [];

  const maxCpuMs = HANG_CPU_MS + Math.min(MAX_CPU_MS, 2 * (rerun?.result.wall ?? 0));
  const prints = await collectPrints({ ...task, maxCpuMs }, exceeded, program, runner);

  const eventsBeforeKill = prints
    ? [...events.filter((event) => !isPrint(event)), ...prints].toSorted((a, b) => a.at - b.at)
    : events;
  if (eventsBeforeKill.length === 0) return row;
  return { ...row, failure: { ...failure, eventsBeforeKill, hasLastPrints: prints !== undefined } };
}
