/** How the work is shared: what workers do while nothing goes wrong, and how long the job takes. */
import type { Millis } from '#harness';
import { formatMs, proof } from '../../../kit/values.ts';
import { RulesWithFacts } from '../../../kit/rules.ts';
import type { RuleContext } from './rule-texts.ts';
import type { MapAttempt, RunFacts, RunWatcher, WorkerFacts } from './run-facts.ts';

const RULES = [
  'few-reruns',
  'keeps-completed-work',
  'keeps-workers-busy',
  'shares-reduce-tasks',
  'parallel-speed',
  'backs-up-stragglers',
] as const;
type Context = RuleContext<typeof RULES>;

export const scheduleRules = { rules: RULES, watch };

/** A worker that asks for work five times a second is idle for up to 200 ms. */
const MAX_IDLE: Millis = 300;
/** The rules see a task begin only at `job.map` or `job.reduce`, after a few messages … */
const TIME_TO_BEGIN: Millis = 50;
/** … and after a reduce task has fetched each map output, perhaps one by one from busy workers. */
const TIME_TO_FETCH: Millis = 20;
/** So often a map task may run while all are healthy: once, and once more as a backup. */
const MAX_RUNS = 2;
/** What a worker and the disk need to let the coordinator know of a completed task. */
const TIME_TO_RECORD: Millis = 500;
/** Messages take time, each phase may begin with idle workers, and a straggler must be noticed. */
const SLACK = { factor: 1.1, parallel: 2 * MAX_IDLE + 150, straggler: 2000 };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rules = new ScheduleRules(context, facts);
  return {
    onMapStarted: (attempt) => {
      rules.checkReruns(attempt);
      rules.checkJournal(attempt);
    },
    onIdle: (worker) => {
      rules.expectWork(worker);
      rules.expectReducers();
    },
    onComplete: () => rules.expectSpeed(),
  };
}

class ScheduleRules extends RulesWithFacts<Context, RunFacts> {
  // ---- few-reruns ----

  /**
   * After a fault, a program cannot know what was lost, so it may run a task any number of times.
   */
  checkReruns({ input, node }: MapAttempt): void {
    const { firstFaultAt, mapAttempts } = this.facts;
    const own = mapAttempts.filter((one) => one.input === input);
    if (firstFaultAt !== undefined || own.length <= MAX_RUNS) return;
    const text =
      `${node} begins to map ${input}. That is run number ${own.length}, although nothing has ` +
      'failed.';
    this.report(
      'few-reruns',
      this.facts.coordinator ?? node,
      text,
      own.map((one) => proof(one.startedAt, one.node, `begins to map ${input}`)),
    );
  }

  // ---- keeps-completed-work ----

  checkJournal({ input, node, startedAt }: MapAttempt): void {
    const { coordinator, coordinatorLives, mapAttempts } = this.facts;
    if (coordinator === undefined || coordinatorLives.length < 2) return;
    // If messages are lost or late, a coordinator cannot know in time which tasks are completed.
    if (this.facts.isDisturbed) return;
    const own = mapAttempts.filter((one) => one.input === input);
    // The attempt that begins now is the last. If a worker of another has failed, output is lost.
    if (own.slice(0, -1).some((one) => this.facts.world.node(one.node).hasFailed)) return;
    // A later life may not know a task that an earlier one gave out, and wait for a failed worker.
    const lives = coordinatorLives.slice(0, this.#hasWorkerFailed() ? 1 : -1);
    // A coordinator hears only about the tasks that it assigned since its last restart.
    const before = own.find(({ startedAt: begun, endedAt = Infinity }) =>
      lives.some((life) => begun >= life.startedAt && endedAt + TIME_TO_RECORD <= life.endedAt),
    );
    if (before?.endedAt === undefined) return;
    const began = coordinatorLives.at(-1)?.startedAt ?? startedAt;
    const text =
      `${node} maps ${input} again. ${before.node} had completed that task ` +
      `${formatMs(began - before.endedAt)} before the coordinator restarted, and has not failed.`;
    this.report('keeps-completed-work', coordinator, text, [
      proof(before.endedAt, before.node, `has mapped ${input}`),
      proof(began, coordinator, 'starts again'),
      proof(startedAt, node, `begins to map ${input} again`),
    ]);
  }

  #hasWorkerFailed(): boolean {
    return this.facts.workers.some((id) => this.facts.world.node(id).hasFailed);
  }

  // ---- keeps-workers-busy ----

  expectWork(worker: WorkerFacts): void {
    const since = worker.idleSince;
    const limit = MAX_IDLE + TIME_TO_BEGIN;
    this.context.after(limit, () => {
      const { firstFaultAt, doneAt, completeAt, coordinator = '' } = this.facts;
      if (firstFaultAt !== undefined || doneAt !== undefined || completeAt === undefined) return;
      if (worker.tasks > 0 || worker.idleSince !== since) return;
      const waiting = this.#findWaitingInput();
      if (waiting === undefined) return;
      const text =
        `${worker.id} has been idle for ${formatMs(limit)}, although nobody has begun to map ` +
        `${waiting}.`;
      this.report('keeps-workers-busy', coordinator, text, [
        proof(since, worker.id, worker.lastWork?.text ?? 'starts, and is idle'),
        ...this.#describeOthers(worker),
        proof(this.context.now(), worker.id, `is still idle; nobody has begun to map ${waiting}`),
      ]);
    });
  }

  #findWaitingInput(): string | undefined {
    const { job, mapAttempts } = this.facts;
    return job?.inputs.find((input) => !mapAttempts.some((one) => one.input === input));
  }

  /** Another worker that is busy: the coordinator often waits for it. */
  #describeOthers({ id }: WorkerFacts) {
    const running = this.facts.mapAttempts.find(
      (one) => one.node !== id && one.endedAt === undefined,
    );
    return running
      ? [
          proof(
            running.startedAt,
            running.node,
            `begins to map ${running.input}, and is still working on it`,
          ),
        ]
      : [];
  }

  // ---- shares-reduce-tasks ----

  /** From the end of the last map task on, all workers can reduce. */
  expectReducers(): void {
    const { job, mapAttempts, workers, world } = this.facts;
    const isMapped = (input: string): boolean =>
      mapAttempts.some((one) => one.input === input && one.endedAt !== undefined);
    if (job?.inputs.every(isMapped)) for (const id of workers) this.#expectReducer(world.node(id));
  }

  #expectReducer(worker: WorkerFacts): void {
    const since = worker.idleSince;
    const limit = MAX_IDLE + TIME_TO_BEGIN + TIME_TO_FETCH * (this.facts.job?.inputs.length ?? 0);
    this.context.after(limit, () => {
      const { firstFaultAt, doneAt, completeAt, coordinator = '' } = this.facts;
      if (firstFaultAt !== undefined || doneAt !== undefined || completeAt === undefined) return;
      if (worker.tasks > 0 || worker.idleSince !== since) return;
      const waiting = this.#findWaitingPartition();
      if (waiting === undefined) return;
      const now = this.context.now();
      const text =
        `The last map task ended at least ${formatMs(limit)} ago. ${worker.id} has been idle ` +
        `since then, although nobody has begun the reduce task for out-${waiting}.`;
      this.report('shares-reduce-tasks', coordinator, text, [
        proof(since, worker.id, worker.lastWork?.text ?? 'starts, and is idle'),
        proof(now, worker.id, `is still idle; nobody has begun the reduce task for out-${waiting}`),
      ]);
    });
  }

  #findWaitingPartition(): number | undefined {
    const { job, begunKeys } = this.facts;
    const begun = new Set([...begunKeys].map((key) => job?.keys.get(key)?.partition));
    return [...(job?.keys.values() ?? [])].find(({ partition }) => !begun.has(partition))
      ?.partition;
  }

  // ---- parallel-speed, backs-up-stragglers ----

  expectSpeed(): void {
    const { workers, job } = this.facts;
    if (!job) return;
    for (const id of workers) this.expectWork(this.facts.world.node(id));
    const { factor, parallel, straggler } = SLACK;
    const fast = factor * job.maxDuration(workers.length, 2) + parallel;
    const slowed = factor * job.maxDuration(workers.length - 1, 2) + straggler;
    this.#expectDone('parallel-speed', fast);
    this.#expectDone('backs-up-stragglers', slowed);
  }

  #expectDone(rule: 'parallel-speed' | 'backs-up-stragglers', within: Millis): void {
    const { completeAt = 0, coordinator = '', workers, world, job } = this.facts;
    this.context.after(within, () => {
      if (this.facts.doneAt !== undefined || !this.facts.isAwaited || !job) return;
      const total = job.maxDuration(1, 0);
      const shares = workers.map(
        (id) => `${id} ${Math.round(world.node(id).workedUntil(this.context.now()))}`,
      );
      const text =
        `The job is not done after ${formatMs(Math.round(within))}. Its tasks need ` +
        `${formatMs(total)} of processor time in all, and there are ${workers.length} workers. ` +
        `They have worked for these times, in ms: ${shares.join(', ')}.`;
      this.report(rule, coordinator, text, [
        proof(completeAt, coordinator, 'all nodes have started'),
        ...this.#describeOpenTasks(),
        proof(this.context.now(), coordinator, 'the job is not done'),
      ]);
    });
  }

  #describeOpenTasks() {
    const open = this.facts.mapAttempts.filter(({ endedAt }) => endedAt === undefined);
    const others = this.facts.workers.map((id) => this.facts.world.node(id));
    const last = others.find(({ lastWork, tasks }) => tasks === 0 && lastWork !== undefined);
    return [
      ...open
        .slice(0, 1)
        .map((one) =>
          proof(one.startedAt, one.node, `begins to map ${one.input}, and is still working on it`),
        ),
      ...(last?.lastWork
        ? [
            proof(
              last.lastWork.at,
              last.id,
              `${last.lastWork.text}, and has computed nothing since`,
            ),
          ]
        : []),
    ];
  }
}
