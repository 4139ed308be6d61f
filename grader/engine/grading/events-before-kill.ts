import type { TaskRunner } from '../host/host-pool.ts';
import type { Program } from '../programs/submission.ts';
import { SAMPLE_ROWS } from '../run/event-sampler.ts';
import type { GradedScenario } from './score.ts';

const MAX_CPU_MS = 4000;

/**
 * Recovers the events of a run whose worker process was killed, by rerunning it. To keep this
 * cheap, the rerun stops before the event that hangs, or after the first twentieth of a slow run.
 */
export async function addEventsBeforeKill(
  row: GradedScenario,
  program: Program,
  runner: Pick<TaskRunner, 'run'>,
): Promise<GradedScenario> {
  const { id, failure } = row;
  const { exceeded, seed } = failure ?? {}; // `exceeded.at` is the virtual time of the kill.
  if (!failure || failure.eventsBeforeKill || !seed || !exceeded?.at) return row;
  const rerun = await runner.run(program, {
    type: 'run',
    scenario: id,
    seeds: [{ number: seed.number, seed: seed.text }],
    keepGoing: false,
    rerunRate: 0, // Skip the determinism check.
    tracesPasses: true, // The rerun stops before anything fails, so it counts as passing.
    tailSize: SAMPLE_ROWS,
    studentLabs: program.studentLabs.map((lab) => lab.id),
    earlyStop: {
      at: exceeded.kind === 'slow' ? exceeded.at / 20 : exceeded.at - 0.001,
      graceEvents: 0,
    },
    maxCpuMs: MAX_CPU_MS,
  });
  const lastEvents = rerun.kind === 'result' && rerun.result.passing?.tail;
  return lastEvents ? { ...row, failure: { ...failure, eventsBeforeKill: lastEvents } } : row;
}
