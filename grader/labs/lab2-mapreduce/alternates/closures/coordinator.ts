/** Parts B to E. The coordinator assigns tasks to workers until all are done. */
import type { Millis, NodeId } from '#harness';
import type { MapReduceEnv, Progress } from './protocol.ts';
import { SILENCE, type Plan } from '../../../../../labs/lab2-mapreduce/types.ts';

interface Task {
  readonly kind: 'map' | 'reduce';
  readonly index: number;
  /** The worker that completed the task. For a map task, that worker should have the output. */
  doneBy?: NodeId | undefined;
}

interface Worker {
  readonly id: NodeId;
  task?: Task | undefined;
  /** The time of the worker's last reply. */
  lastMessageAt: Millis;
}

/** The worker that completed each task. */
type Journal = Readonly<Record<Task['kind'], readonly (NodeId | null)[]>>;

/** Workers reply within 200 ms, even if the task is still running. */
const soon = { timeout: 400 };

/** The state shared by the per-worker loops. */
type JobState = {
  readonly maps: readonly Task[];
  readonly reduces: readonly Task[];
  readonly workers: readonly Worker[];
};

function createState(env: MapReduceEnv, plan: Plan, workerIds: readonly NodeId[]): JobState {
  const journal = env.disk.load('memory') as Journal | undefined;
  const createTasks = (kind: Task['kind'], count: number) =>
    Array.from({ length: count }, (_, index): Task => {
      return { kind, index, doneBy: journal?.[kind][index] ?? undefined };
    });
  return {
    maps: createTasks('map', plan.inputs.length),
    reduces: createTasks('reduce', plan.reducers),
    workers: workerIds.map((id): Worker => ({ id, lastMessageAt: env.now() })),
  };
}

const allDone = (tasks: readonly Task[]) => tasks.every((task) => task.doneBy !== undefined);

/** Saves only completed tasks and their workers. After a restart, the rest are assigned again. */
function save(env: MapReduceEnv, { maps, reduces }: JobState): void {
  const doneBy = (tasks: readonly Task[]) => tasks.map((task) => task.doneBy ?? null);
  env.disk.save({ memory: { map: doneBy(maps), reduce: doneBy(reduces) } satisfies Journal });
}

/** Picks an unassigned task. If there is none, picks a task with only one worker to back up. */
function chooseTask({ maps, reduces, workers }: JobState, now: Millis): Task | undefined {
  const tasks = (allDone(maps) ? reduces : maps).filter((task) => task.doneBy === undefined);
  /** Ignores workers that have been silent too long, since they may have crashed. */
  const countRunners = (task: Task) =>
    workers.filter((worker) => worker.task === task && now - worker.lastMessageAt < SILENCE).length;
  const runBy = (count: number) => tasks.find((task) => countRunners(task) === count);
  return runBy(0) ?? runBy(1);
}

/** Resolves when all output files exist. */
export async function runJob(
  env: MapReduceEnv,
  plan: Plan,
  workerIds: readonly NodeId[],
): Promise<void> {
  const state = createState(env, plan, workerIds);
  const { maps, reduces, workers } = state;

  function ask(worker: NodeId, { kind, index }: Task): Promise<Progress | undefined> {
    if (kind === 'map') return env.rpc.call(worker, 'Map', { map: index }, soon);
    const sources = maps.map((map) => map.doneBy ?? '');
    return env.rpc.call(worker, 'Reduce', { partition: index, sources }, soon);
  }

  /** Polls until the worker finishes or reports missing input. The request is idempotent. */
  async function runTask(worker: Worker, task: Task): Promise<void> {
    for (;;) {
      const reply = await ask(worker.id, task);
      if (!reply) continue;
      worker.lastMessageAt = env.now();
      if (reply.completed && task.doneBy === undefined) {
        task.doneBy = worker.id;
        save(env, state);
      }
      for (const { map, source } of reply.missing ?? []) {
        const lost = maps[map];
        // Ignore a stale report if a different worker has since rerun the map task.
        if (lost?.doneBy === source) lost.doneBy = undefined;
      }
      if (reply.completed || reply.missing) return;
    }
  }

  async function employ(worker: Worker): Promise<void> {
    while (!allDone(reduces)) {
      worker.task = chooseTask(state, env.now());
      if (worker.task) await runTask(worker, worker.task);
      else await env.sleep(10);
      worker.task = undefined;
    }
  }

  // Finish as soon as any loop does, because the others may be stuck on crashed workers.
  await Promise.race(workers.map(employ));
}
