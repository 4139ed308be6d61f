/** Checks scheduling: unnecessary reruns, idle workers, and how long the job takes. */
import type { Millis } from '#harness';
import type { Evidence } from '../../../kit/monitor.ts';
import { cite, formatMs, proof } from '../../../kit/values.ts';
import { RulesWithFacts } from '../../../kit/rules.ts';
import { describeCompleteOutput, inOrder } from './missing-output.ts';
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

/** Leaves room for a worker that polls five times a second, and so idles for up to 200 ms. */
const MAX_IDLE: Millis = 300;
/**
 * Time allowed between assigning a task and the worker's call to `job.map` or `job.reduce`. The
 * rules can't observe the assignment itself.
 */
const TIME_TO_BEGIN: Millis = 50;
/** Extra time per map output, since a reduce task may fetch them one at a time. */
const TIME_TO_FETCH: Millis = 20;
/** Without faults, a map task may run twice: the original attempt and one backup. */
const MAX_RUNS = 2;
/** Time for a worker to report a completed task, and for the coordinator to save that. */
const TIME_TO_RECORD: Millis = 500;
/** Allowances for message delays, idle time before each phase, and detecting stragglers. */
const SLACK = { factor: 1.1, parallel: 2 * MAX_IDLE + 150, straggler: 2000 };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rules = new ScheduleRules(context, facts);
  return {
    onMapStarted: (attempt) => {
      rules.checkReruns(attempt);
      rules.checkJournal(attempt);
    },
    onIdle: (worker) => {
      // These rules apply only without faults, so don't set timers for them after one.
      if (facts.firstFaultAt !== undefined) return;
      rules.expectWork(worker);
      rules.expectReducers();
    },
    onComplete: () => rules.expectSpeed(),
  };
}

class ScheduleRules extends RulesWithFacts<Context, RunFacts> {
  // ---- few-reruns ----

  /**
   * Reports a map task that ran too often without any fault. After a fault there is no limit,
   * because a program can't know what was lost.
   */
  checkReruns({ input, node }: MapAttempt): void {
    const { firstFaultAt, mapAttempts } = this.facts;
    const own = mapAttempts.filter((one) => one.input === input);
    if (firstFaultAt !== undefined || own.length <= MAX_RUNS) return;
    const text =
      `The map task for ${input} was started ${own.length} times, although no node had ` +
      `failed and no message had been lost. The limit is ${MAX_RUNS}.`;
    this.report(
      'few-reruns',
      this.facts.coordinator ?? node,
      text,
      own.map((one) => cite(one.start, `starts mapping ${input}`)),
    );
  }

  // ---- keeps-completed-work ----

  checkJournal({ input, node, start }: MapAttempt): void {
    const { coordinator, coordinatorLives, mapAttempts } = this.facts;
    if (coordinator === undefined || coordinatorLives.length < 2) return;
    // Skip the check if messages may be lost or late: the coordinator may have missed a completion.
    if (this.facts.isDisturbed) return;
    const own = mapAttempts.filter((one) => one.input === input);
    // A rerun is justified if an earlier attempt's worker has failed, since its output may be lost.
    if (own.slice(0, -1).some((one) => this.facts.world.node(one.node).hasFailed)) return;
    // If any worker has failed, count only tasks completed before the first restart. A restarted
    // coordinator may be stuck waiting for that worker, unaware of the tasks it assigned earlier.
    const lives = coordinatorLives.slice(0, this.#hasWorkerFailed() ? 1 : -1);
    // A coordinator hears only about the tasks that it assigned since its last restart.
    const before = own.find(({ start: { at }, end }) =>
      lives.some((life) => end && at >= life.start.at && end.at + TIME_TO_RECORD <= life.endedAt),
    );
    const restart = coordinatorLives.at(-1)?.start;
    if (!before?.end || !restart) return;
    const text =
      `${node} is mapping ${input} again. ${before.node} completed that task ` +
      `${formatMs(restart.at - before.end.at)} before the coordinator restarted, and has ` +
      'not failed.';
    this.report('keeps-completed-work', coordinator, text, [
      cite(before.end, `finishes mapping ${input}`),
      cite(restart, 'restarts'),
      cite(start, `starts mapping ${input} again`),
    ]);
  }

  #hasWorkerFailed(): boolean {
    return this.facts.workers.some((id) => this.facts.world.node(id).hasFailed);
  }

  // ---- keeps-workers-busy, shares-reduce-tasks ----

  expectWork(worker: WorkerFacts): void {
    const { job, mapAttempts } = this.facts;
    this.#expectTask('keeps-workers-busy', worker, MAX_IDLE + TIME_TO_BEGIN, () => {
      const input = job?.inputs.find((name) => !mapAttempts.some((one) => one.input === name));
      return input === undefined ? undefined : `no worker has called job.map for ${input}`;
    });
  }

  /** Once the last map task has ended, expects each idle worker to start a waiting reduce task. */
  expectReducers(): void {
    const { job, mapAttempts, workers, world } = this.facts;
    const mapped = new Set(mapAttempts.filter(({ end }) => end).map(({ input }) => input));
    if (!job?.inputs.every((input) => mapped.has(input))) return;
    const limit = MAX_IDLE + TIME_TO_BEGIN + TIME_TO_FETCH * job.inputs.length;
    for (const id of workers)
      this.#expectTask('shares-reduce-tasks', world.node(id), limit, () => {
        const partition = this.#findWaitingPartition();
        if (partition === undefined) return undefined;
        return `all map tasks were done and no worker has called job.reduce for out-${partition}`;
      });
  }

  #expectTask(
    rule: 'keeps-workers-busy' | 'shares-reduce-tasks',
    worker: WorkerFacts,
    limit: Millis,
    describeWaitingTask: () => string | undefined,
  ): void {
    const since = worker.idleSince;
    this.context.after(limit, () => {
      const { firstFaultAt, doneAt, completeAt, coordinator = '' } = this.facts;
      if (firstFaultAt !== undefined || doneAt !== undefined || completeAt === undefined) return;
      if (worker.tasks > 0 || worker.idleSince !== since) return;
      const waiting = describeWaitingTask();
      if (waiting === undefined) return;
      const text =
        `${worker.id} computed nothing for ${formatMs(limit)}, although ${waiting}. The limit is ` +
        `${formatMs(MAX_IDLE)}, plus ${formatMs(limit - MAX_IDLE)} to get the task and its input.`;
      this.report(rule, coordinator, text, [
        ...this.#describeWork(worker),
        proof(this.context.now(), worker.id, 'has still not begun another task'),
      ]);
    });
  }

  /** Cites an idle worker's last task, and any unfinished map task that may be holding it up. */
  #describeWork(idle: WorkerFacts | undefined): Evidence[] {
    const running = this.facts.mapAttempts.find(({ end }) => !end);
    const { lastWork } = idle ?? {};
    return inOrder([
      ...(running ? [cite(running.start, `starts mapping ${running.input} (unfinished)`)] : []),
      ...(lastWork ? [cite(lastWork.event, `${lastWork.text}, then computes nothing`)] : []),
    ]);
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
    const { coordinator = '', workers, world, job } = this.facts;
    this.context.after(within, () => {
      if (this.facts.doneAt !== undefined || !this.facts.isAwaited || !job) return;
      const { straggler, hasOtherFault } = this.facts;
      if (hasOtherFault || (rule === 'parallel-speed' && straggler !== undefined)) return;
      const nodes = workers.map((id) => world.node(id));
      const now = this.context.now();
      const shares = nodes.map((one) => `${one.id} ${formatMs(Math.round(one.workedUntil(now)))}`);
      const cause = describeCompleteOutput(this.context, this.facts) ?? {
        text:
          `Its tasks need ${formatMs(job.maxDuration(1, 0))} of CPU time in total. Time spent ` +
          `computing: ${shares.join(', ')}.`,
        proof: this.#describeWork(nodes.find(({ tasks }) => tasks === 0)),
      };
      const text = `The job did not finish within its limit of ${formatMs(Math.round(within))}.`;
      this.report(rule, coordinator, `${text} ${cause.text}`, [
        ...cause.proof,
        proof(now, coordinator, 'the deadline passes'),
      ]);
    });
  }
}
