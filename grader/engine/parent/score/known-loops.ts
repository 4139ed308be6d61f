/**
 * A loop that never ends on one base (the code for the earlier labs) usually never ends on the
 * others, and each hang takes seconds to confirm. This runs a part's tasks without waiting again.
 *
 * On a fallback, a run counts as hung as soon as it stalls in a loop, provided that
 * - the same scenario has reached the full limit in that loop on a different base, and
 * - the loop has also hung, once, on the base with the least of the student's code. Neither a busy
 *   machine nor a bug in an earlier lab then explains the stall.
 * Every other run gets the full limit.
 */
import type { TaskRunner } from '../pool/host-pool.ts';
import { HANG_TIMEOUT_MS } from '../../protocol/limits.ts';
import { findStalledLoop } from '../pool/find-stalled-loop.ts';
import type { RunTask } from '../../protocol/messages.ts';
import type { TaskOutcome } from '../../protocol/task-outcome.ts';
import type { SourceLocation } from '../bundle/stack-mapper.ts';
import type { Program } from '../submission/submission.ts';

/** A grade of one scenario would take twice as long if it waited for a second full hang. */
const SHORT_CONFIRMATION_MS = 1200;

/** A run that reached the full limit. `loop` is the head of its infinite loop. */
type Hang = { readonly scenario: string; readonly program: Program; readonly loop: SourceLocation };

const isSameLoop = (a: SourceLocation, b: SourceLocation | undefined): boolean =>
  a.file === b?.file && a.line === b.line;

const hasLoop = ({ inputs }: Program, loop: SourceLocation): boolean => inputs.includes(loop.file);

function findLoop(program: Program, outcome: TaskOutcome | undefined): SourceLocation | undefined {
  if (outcome?.kind !== 'hung' || !outcome.isAtLoop) return undefined;
  return program.mapStack(outcome.exceeded.stack)[0];
}

export class KnownLoops {
  readonly #runner: TaskRunner;
  readonly #confirmationMs: number;
  readonly #hangs: Hang[] = [];
  readonly #confirmed: SourceLocation[] = [];

  constructor(runner: TaskRunner, scenarioCount: number) {
    this.#runner = runner;
    this.#confirmationMs = scenarioCount === 1 ? SHORT_CONFIRMATION_MS : HANG_TIMEOUT_MS;
  }

  /** @param bases the part's programs, starting with the one that has the most student code */
  async run(program: Program, task: RunTask, bases: readonly Program[]): Promise<TaskOutcome> {
    const isFallback = program !== bases[0];
    const repeatedHang = isFallback && (await this.#findRepeatedHang(program, task, bases));
    if (repeatedHang) return repeatedHang;

    const outcome = await this.#runner.run(program, task);
    const loop = findLoop(program, outcome);
    if (loop) this.#hangs.push({ scenario: task.scenario, program, loop });
    return outcome;
  }

  async #findRepeatedHang(
    program: Program,
    task: RunTask,
    bases: readonly Program[],
  ): Promise<TaskOutcome | undefined> {
    const suspects = this.#hangs
      .filter((hang) => hang.scenario === task.scenario && hang.program !== program)
      .map(({ loop }) => loop)
      .filter((loop) => hasLoop(program, loop));
    if (suspects.length === 0) return undefined;

    const stall = await findStalledLoop(program, task, this.#runner);
    const loop = suspects.find((suspect) => isSameLoop(suspect, findLoop(program, stall)));
    if (stall?.kind !== 'hung' || !loop || !(await this.#confirm(loop, task, bases)))
      return undefined;
    return { ...stall, exceeded: { ...stall.exceeded, isKnownLoop: true } };
  }

  async #confirm(loop: SourceLocation, task: RunTask, bases: readonly Program[]): Promise<boolean> {
    if (this.#confirmed.some((other) => isSameLoop(loop, other))) return true;

    const cleanest = bases.findLast((base) => hasLoop(base, loop));
    if (!cleanest) return false;
    const limited = {
      ...task,
      rerunRate: 0,
      stopsAtStall: false,
      maxEventMs: this.#confirmationMs,
    };
    const outcome = await this.#runner.run(cleanest, limited);
    if (!isSameLoop(loop, findLoop(cleanest, outcome))) return false;

    this.#confirmed.push(loop);
    return true;
  }
}
