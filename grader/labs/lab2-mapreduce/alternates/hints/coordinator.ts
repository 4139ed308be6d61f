/** Parts B to E. The coordinator assigns tasks to workers until all tasks are completed. */
import type { Millis, NodeId } from '#harness';
import type { MapReduceEnv, Missing, Progress } from './protocol.ts';
import { SILENCE, type Plan } from '../../../../../labs/lab2-mapreduce/types.ts';

const TIMEOUT: Millis = 500;
const POLL: Millis = 10;

interface Task {
  readonly kind: 'map' | 'reduce';
  readonly index: number;
  completedBy: NodeId | null;
  /** The workers that are running this task. */
  readonly runners: Set<NodeId>;
}

/** For each task, the worker that completed it, or null. */
type Journal = Readonly<Record<Task['kind'], readonly (NodeId | null)[]>>;

function createTasks(kind: Task['kind'], count: number, journal: Journal | undefined): Task[] {
  return Array.from({ length: count }, (_, index) => ({
    kind,
    index,
    completedBy: journal?.[kind][index] ?? null,
    runners: new Set<NodeId>(),
  }));
}

const isCompleted = (task: Task): boolean => task.completedBy !== null;
const needsBackup = (task: Task): boolean => !isCompleted(task) && task.runners.size === 1;

/** The state that the workers' loops share. */
type State = {
  readonly env: MapReduceEnv;
  readonly maps: readonly Task[];
  readonly reduces: readonly Task[];
  readonly waiting: Task[];
};

const isFinished = ({ reduces }: State): boolean => reduces.every(isCompleted);

function chooseTask({ maps, reduces, waiting }: State): Task | undefined {
  const kind = maps.every(isCompleted) ? 'reduce' : 'map';
  const position = waiting.findIndex((task) => task.kind === kind);
  if (position >= 0) return waiting.splice(position, 1)[0];
  return (kind === 'map' ? maps : reduces).find(needsBackup);
}

function request({ env, maps }: State, worker: NodeId, task: Task): Promise<Progress | undefined> {
  const options = { timeout: TIMEOUT };
  if (task.kind === 'map') return env.rpc.call(worker, 'Map', { map: task.index }, options);
  const sources = maps.map((map) => map.completedBy ?? '');
  return env.rpc.call(worker, 'Reduce', { partition: task.index, sources }, options);
}

function complete({ env, maps, reduces }: State, task: Task, worker: NodeId): void {
  if (isCompleted(task)) return;
  task.completedBy = worker;
  const memory: Journal = {
    map: maps.map(({ completedBy }) => completedBy),
    reduce: reduces.map(({ completedBy }) => completedBy),
  };
  env.disk.save({ memory });
}

function rerunMap({ maps, waiting }: State, { map, source }: Missing): void {
  const task = maps[map];
  if (task?.completedBy !== source) return; // The report is stale.
  task.completedBy = null;
  waiting.push(task);
}

async function runTask(state: State, worker: NodeId, task: Task): Promise<void> {
  const { env, waiting } = state;
  task.runners.add(worker);
  let lastReply = env.now();
  while (env.now() - lastReply < SILENCE) {
    const reply = await request(state, worker, task);
    if (reply === undefined) continue;
    lastReply = env.now();
    if (reply.completed) {
      task.runners.delete(worker);
      complete(state, task, worker);
      return;
    }
    if (reply.missing !== undefined) {
      task.runners.delete(worker);
      for (const missing of reply.missing) rerunMap(state, missing);
      waiting.push(task);
      return;
    }
  }
  task.runners.delete(worker);
  waiting.push(task);
  await waitForReply(state, worker, task);
}

/** Repeats a request to a silent worker until it replies. */
async function waitForReply(state: State, worker: NodeId, task: Task): Promise<void> {
  let reply: Progress | undefined;
  while (reply === undefined && !isFinished(state)) reply = await request(state, worker, task);
}

async function keepBusy(state: State, worker: NodeId): Promise<void> {
  while (!isFinished(state)) {
    const task = chooseTask(state);
    if (task === undefined) await state.env.sleep(POLL);
    else await runTask(state, worker, task);
  }
}

/** Runs a job, and resolves when all output files exist. */
export async function runJob(
  env: MapReduceEnv,
  plan: Plan,
  workers: readonly NodeId[],
): Promise<void> {
  const journal = env.disk.load('memory') as Journal | undefined;
  const maps = createTasks('map', plan.inputs.length, journal);
  const reduces = createTasks('reduce', plan.reducers, journal);
  const waiting: Task[] = [...maps, ...reduces].filter((task) => !isCompleted(task));

  const state: State = { env, maps, reduces, waiting };
  env.rpc.handle('Relay', async ({ source, map, partition }) => {
    const text = await env.rpc.call(source, 'Fetch', { map, partition });
    return text ?? null;
  });
  for (const worker of workers) env.spawn(worker, () => keepBusy(state, worker));
  while (!isFinished(state)) await env.sleep(POLL);
}
