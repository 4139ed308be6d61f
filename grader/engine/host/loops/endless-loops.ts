/**
 * Speeds up grading of programs with an infinite loop, which usually hangs many scenarios. The
 * first hang uses the full event timeout and kills its host (worker process). A *probe* reruns that
 * seed with *guards* (iteration counters) to find the loop, which then keeps its guard, so later
 * hangs take milliseconds. A program that never hangs isn't modified.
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

/** The state kept for a program that has had a slow event. */
type Suspect = {
  /** The program's code, with guards added to its infinite loops. */
  code: string;
  readonly endless: Loop[];
  loops?: readonly Loop[];
  /** The sets of loops in which a probe found no infinite loop. */
  readonly probed: Set<string>;
  /** Only one stalled task runs on to its timeout. Resolves once it has ended and been probed. */
  trial?: Promise<void> | undefined;
};

const listBundleLines = (stack: string): number[] =>
  stack
    .split(`(${SUBMISSION_FILE}:`)
    .slice(1)
    .map((rest) => Number.parseInt(rest, 10));

export class EndlessLoops {
  readonly #suspects = new Map<string, Suspect>();

  forget(): void {
    this.#suspects.clear();
  }

  /** With `mayWait`, a task that stalls is abandoned and rerun after a different task's probe. */
  async run(
    code: string,
    task: Task,
    runInHost: RunInHost,
    mayWait = true,
  ): Promise<TaskOutcome<Task>> {
    const sentCode = this.#suspects.get(code)?.code ?? code;
    const ownTrial = deferred<void>();
    let waitFor: Promise<void> | undefined;
    const outcome = await runInHost(sentCode, task, () => {
      const suspect = this.#suspect(code);
      if (suspect.trial === ownTrial.promise) return false;
      if (mayWait)
        waitFor = suspect.trial ?? (suspect.code === sentCode ? undefined : Promise.resolve());
      if (!waitFor) suspect.trial ??= ownTrial.promise;
      return waitFor !== undefined;
    });
    if (waitFor) return waitFor.then(() => this.run(code, task, runInHost, false));
    try {
      const isNewHang = outcome.kind === 'hung' && outcome.exceeded.kind !== 'looping';
      return isNewHang && task.type === 'run'
        ? await this.#probe(code, task, outcome, runInHost)
        : outcome;
    } finally {
      const suspect = this.#suspects.get(code);
      if (suspect?.trial === ownTrial.promise) suspect.trial = undefined;
      ownTrial.resolve();
    }
  }

  #suspect(code: string): Suspect {
    const suspect = this.#suspects.get(code) ?? { code, endless: [], probed: new Set() };
    this.#suspects.set(code, suspect);
    return suspect;
  }

  /** Finds which loop on a hang's stack is infinite, and points the hang's stack at that loop. */
  async #probe(code: string, task: RunTask, hang: Hang, runInHost: RunInHost): Promise<Hang> {
    const { exceeded, done } = hang;
    if (!['hung', 'memory', 'growing'].includes(exceeded.kind)) return hang;
    // The parser is rarely needed, and if it fails to load, grading is only slower.
    const parser = await import('./guard-loops.ts').catch(() => undefined);
    if (!parser) return hang;
    const { findLoops, guardLoops } = parser;
    const suspect = this.#suspect(code);
    const stackLines = listBundleLines(exceeded.stack);
    const loops = (suspect.loops ??= findLoops(code)).filter(({ firstLine, lastLine }) =>
      stackLines.some((line) => firstLine <= line && line <= lastLine),
    );
    const loopSetKey = loops.map(({ start }) => start).join();
    if (loops.length === 0 || suspect.probed.has(loopSetKey)) return hang;
    const seeds = task.seeds.slice(done, done + 1);
    const probe = { ...task, seeds, minSeeds: 1, probeMs: PROBE_MS, maxCpuMs: MAX_PROBE_CPU_MS };
    const outcome = await runInHost(guardLoops(code, loops), probe);
    // Ignore a long but finite loop that ran in an earlier event.
    const guardAlarm =
      outcome.kind === 'hung' && outcome.exceeded.events === exceeded.events && outcome.exceeded;
    const loop = guardAlarm && loops.find(({ start }) => start === guardAlarm.loop);
    if (!guardAlarm || !loop) {
      suspect.probed.add(loopSetKey);
      return hang;
    }
    if (!suspect.endless.includes(loop)) suspect.endless.push(loop);
    suspect.code = guardLoops(code, suspect.endless);
    // The watchdog can pause anywhere in a loop, but a guard always stops at the loop's head.
    return { ...hang, exceeded: { ...exceeded, stack: guardAlarm.stack } };
  }
}
