import { expect, test } from 'vitest';
import { listInterleavings } from './enumerate.ts';
import { formatList, readProblem } from './read-problem.ts';

const { question, answer } = readProblem(12);
const MAPS = ['m1', 'm2', 'm3', 'm4'];
const REDUCES = ['r1', 'r2'];
const WORKERS = ['w1', 'w2', 'w3'];
const MAP_TIME = question.intro.number(/map task takes (\d+) s/);
const REDUCE_TIME = question.intro.number(/reduce task takes (\d+) s/);

/** `input` identifies the executions of the map tasks whose output existed at the start. */
type Execution = { task: string; worker: string; end: number; input: string };
type Job = { repeated: string[]; end: number; hasMixedInputs: boolean };

/** Runs the job second by second. `restartsReduces` is the change in (c). */
function runJob(crashed: string, crashTime: number, restartsReduces = false): Job {
  const started: string[] = [];
  let workers = WORKERS;
  /** The executions that are running, or whose output still exists. */
  let live: Execution[] = [];
  for (let now = 0; ; now++) {
    const isDone = (task: string): boolean => live.some((e) => e.task === task && e.end <= now);
    const listMissing = (tasks: string[]): string[] =>
      tasks.filter((task) => !live.some((e) => e.task === task));
    if (now === crashTime) {
      workers = workers.filter((id) => id !== crashed);
      live = live.filter((e) => e.worker !== crashed || (REDUCES.includes(e.task) && e.end <= now));
    }
    if (REDUCES.every(isDone)) {
      const inputs = live.filter((e) => REDUCES.includes(e.task)).map((e) => e.input);
      const repeated = started.filter((task, i) => started.indexOf(task) < i).toSorted();
      return { repeated, end: now, hasMixedInputs: new Set(inputs).size > 1 };
    }
    for (;;) {
      const worker = workers.find((id) => !live.some((e) => e.worker === id && e.end > now));
      const [task] = listMissing(MAPS.every(isDone) ? REDUCES : MAPS);
      if (!worker || !task || listMissing(REDUCES).length === 0) break;
      const isMap = MAPS.includes(task);
      if (isMap && restartsReduces) live = live.filter((e) => MAPS.includes(e.task));
      const input = started.filter((one) => MAPS.includes(one)).join();
      live.push({ task, worker, end: now + (isMap ? MAP_TIME : REDUCE_TIME), input });
      started.push(task);
    }
  }
}

const JOBS = question.a.rows.map(([name, worker, time]) => ({
  name,
  ...runJob(worker, Number(time)),
}));

test('(a) the repeated tasks and the finishing times', () => {
  expect(answer.a.rows).toEqual(
    JOBS.map(({ name, repeated, end }) => [name, formatList(repeated), String(end)]),
  );
});

test('(b) the runs in which the reduce tasks use different executions of a map task', () => {
  const mixed = JOBS.filter((job) => job.hasMixedInputs).map((job) => job.name);
  expect(answer.b.bold).toEqual([formatList(mixed)]);
});

test('(c) restarting the reduce tasks prevents that, whenever a worker crashes', () => {
  for (const worker of WORKERS)
    for (let time = 0; time <= 2 * MAP_TIME + REDUCE_TIME; time++)
      expect(runJob(worker, time, true).hasMixedInputs, `${worker} at ${time}`).toBe(false);
});

/** Runs steps such as "A appends x", and returns the lines of `out`. */
function writeOutput(steps: readonly string[]): string | undefined {
  let tmp: string[] | undefined;
  let out: string[] | undefined;
  const ended = new Set<string>();
  for (const [execution, action, line] of steps.map((step) => step.split(' '))) {
    if (ended.has(execution)) continue;
    if (action === 'creates') tmp = [];
    else if (!tmp) ended.add(execution);
    else if (action === 'appends') tmp.push(line);
    else [out, tmp] = [tmp, undefined];
  }
  return out?.join(' ');
}

test('(d) what a shared temporary file can leave behind', () => {
  const steps = ['creates', 'appends x', 'appends y', 'renames'];
  const runs = listInterleavings(['A', 'B'].map((id) => steps.map((step) => `${id} ${step}`)));
  const asked = ['', ...question.d.find(/exactly `(.+?)`/)];
  const possible = runs.map(writeOutput);
  expect(answer.d.bold).toEqual(asked.map((out) => (possible.includes(out) ? 'can' : 'cannot')));
  const examples = answer.d.inlineCode.map((example) =>
    runs.filter((run) => run.join('; ').startsWith(example)).map(writeOutput),
  );
  expect(examples.map((outputs) => [...new Set(outputs)])).toEqual(
    asked.filter((out) => possible.includes(out)).map((out) => [out]),
  );
});
