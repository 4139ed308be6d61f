/**
 * Speeds up grading of programs with an infinite loop, which usually hangs many scenarios.
 * 1. The first hang runs until the event timeout, and its host (worker process) is killed.
 * 2. A *probe* reruns that seed with *guards* (iteration counters) to find the loop.
 * 3. Later tasks run with a guard on that loop, so their hangs take only milliseconds.
 * A program that never hangs isn't modified.
 */
import { deferred } from '#harness';
import { SUBMISSION_FILE } from '../../loader/evaluate.ts';
import type { RunTask, Task } from '../protocol.ts';
import type { TaskOutcome } from '../task-outcome.ts';
import type { Loop } from './guard-loops.ts';

/** Runs a task. `onStall` is called when an event is slow; returning true abandons the host. */
export type RunInHost = (
  code: string,
  task: Task,
  onStall?: () => boolean,
) => Promise<TaskOutcome<Task>>;

/** A loop on the stack is considered infinite if it runs this long past the iteration limit. */
const PROBE_MS = 150;
/** A loop that doesn't reach the iteration limit in this time is left to the watchdog. */
const MAX_PROBE_CPU_MS = 3000;

type Hang = Extract<TaskOutcome<Task>, { kind: 'hung' }>;

/** What is known about the loops of a program that has had a slow event. */
type LoopState = {
  /** The program's code, with guards added to its infinite loops. */
  code: string;
  readonly endless: Loop[];
  loops?: readonly Loop[];
  /** A key for each set of loops that was probed without success, so it isn't probed again. */
  readonly probed: Set<string>;
  /**
   * When several tasks stall, only one keeps running until the timeout. This promise resolves once
   * that task has ended and its loop has been probed.
   */
  diagnosis?: Promise<void> | undefined;
};

const listBundleLines = (stack: string): number[] =>
  stack
    .split(`(${SUBMISSION_FILE}:`)
    .slice(1)
    .map((rest) => Number.parseInt(rest, 10));

export class EndlessLoops {
  readonly #states = new Map<string, LoopState>();

  forget(): void {
    this.#states.clear();
  }

  /**
   * Runs a task. A task that stalls while another hang is being diagnosed is probably stuck in the
   * same loop. If `mayWait` is true, such a task is abandoned and rerun once the loop has a guard.
   */
  async run(
    code: string,
    task: Task,
    runInHost: RunInHost,
    mayWait = true,
  ): Promise<TaskOutcome<Task>> {
    const sentCode = this.#states.get(code)?.code ?? code;
    const ownDiagnosis = deferred<void>();
    let waitFor: Promise<void> | undefined;
    const outcome = await runInHost(sentCode, task, () => {
      const state = this.#getState(code);
      if (state.diagnosis === ownDiagnosis.promise) return false;
      if (mayWait)
        waitFor = state.diagnosis ?? (state.code === sentCode ? undefined : Promise.resolve());
      if (!waitFor) state.diagnosis ??= ownDiagnosis.promise;
      return waitFor !== undefined;
    });
    if (waitFor) return waitFor.then(() => this.run(code, task, runInHost, false));
    try {
      // `looping` means that a guard stopped the task, so the loop is already known.
      const isNewHang = outcome.kind === 'hung' && outcome.exceeded.kind !== 'looping';
      return isNewHang && task.type === 'run'
        ? await this.#probe(code, task, outcome, runInHost)
        : outcome;
    } finally {
      const state = this.#states.get(code);
      if (state?.diagnosis === ownDiagnosis.promise) state.diagnosis = undefined;
      ownDiagnosis.resolve();
    }
  }

  #getState(code: string): LoopState {
    const state = this.#states.get(code) ?? { code, endless: [], probed: new Set() };
    this.#states.set(code, state);
    return state;
  }

  /** Finds the infinite loop that caused a hang, and updates the stack trace to point to it. */
  async #probe(code: string, task: RunTask, hang: Hang, runInHost: RunInHost): Promise<Hang> {
    const { exceeded, done: finishedSeeds } = hang;
    if (!['hung', 'memory', 'growing'].includes(exceeded.kind)) return hang;
    // Load the parser lazily, since it's rarely needed. Without it, grading is slower but correct.
    const parser = await import('./guard-loops.ts').catch(() => undefined);
    if (!parser) return hang;
    const { findLoops, guardLoops } = parser;
    const state = this.#getState(code);
    const stackLines = listBundleLines(exceeded.stack);
    const loops = (state.loops ??= findLoops(code)).filter(({ firstLine, lastLine }) =>
      stackLines.some((line) => firstLine <= line && line <= lastLine),
    );
    const loopSetKey = loops.map(({ start }) => start).join();
    if (loops.length === 0 || state.probed.has(loopSetKey)) return hang;
    const seeds = task.seeds.slice(finishedSeeds, finishedSeeds + 1);
    const limits = { loopGraceMs: PROBE_MS, maxCpuMs: MAX_PROBE_CPU_MS };
    const probe = { ...task, seeds, minSeeds: 1, ...limits };
    const outcome = await runInHost(guardLoops(code, loops), probe);
    // Ignore a long but finite loop that ran in an earlier event.
    const caught =
      outcome.kind === 'hung' && outcome.exceeded.events === exceeded.events && outcome.exceeded;
    const loop = caught && loops.find(({ start }) => start === caught.loop);
    if (!caught || !loop) {
      state.probed.add(loopSetKey);
      return hang;
    }
    if (!state.endless.includes(loop)) state.endless.push(loop);
    state.code = guardLoops(code, state.endless);
    // The watchdog can pause anywhere in a loop, but a guard always stops at the loop's head.
    return { ...hang, exceeded: { ...exceeded, stack: caught.stack } };
  }
}
