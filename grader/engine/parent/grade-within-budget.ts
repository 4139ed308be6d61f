import { setTimeout as sleep } from 'node:timers/promises';
import type { GradeEvent } from './score/grade-events.ts';
import { finishGrade, grade, type Grade, type GradeOptions, type SuitePool } from './grade.ts';
import { resolveOnAbort } from '../../util/resolve-on-abort.ts';
import { judgeScenario, scoreParts, type GradedScenario } from './score/score.ts';
import { streamEvents } from '../../util/stream-events.ts';
import { chooseSeeds } from './score/run-scenarios.ts';
import { fitSeedsToBudget, type SeedCounts } from './fit-seeds.ts';
import { chooseScenarios, type SuiteEntry } from './scenarios/choose-scenarios.ts';

/** An aborted grading run stops within this time, unless it's waiting for the bundler. */
const GRACE_MS = 200;
/** The longest delay that `setTimeout` supports. A longer timer would fire immediately. */
const MAX_TIMER_MS = 2 ** 31 - 1;

const describeBudget = (budgetMs: number): string => `The budget of ${budgetMs / 1000} s`;

type Countdown = {
  /** When the budget runs out, as a `performance.now()` time. */
  readonly deadline: number;
  /** Aborts at the deadline, or when the caller aborts. */
  readonly signal: AbortSignal;
  /** Resolves `GRACE_MS` after `signal` aborts. */
  readonly graceEnd: Promise<undefined>;
  readonly cancel: () => void;
};

function startCountdown(budgetMs: number, callerSignal: AbortSignal | undefined): Countdown {
  const deadline = performance.now() + budgetMs;
  const stop = new AbortController();
  const timer = setTimeout(() => stop.abort(), Math.min(budgetMs, MAX_TIMER_MS));
  void resolveOnAbort(callerSignal, undefined).then(() => stop.abort());

  const graceEnd = resolveOnAbort(stop.signal, undefined).then(() =>
    sleep(GRACE_MS, undefined, { ref: false }),
  );
  return { deadline, signal: stop.signal, graceEnd, cancel: () => clearTimeout(timer) };
}

/** Grades until the countdown ends. The result is then `stopped`, and may lack rows. */
async function gradeUntilStopped(
  options: GradeOptions,
  { signal, graceEnd }: Countdown,
  pool: SuitePool,
  emit: (event: GradeEvent) => void,
): Promise<Grade> {
  const nothingGraded: Grade = { lab: options.target.lab, rows: [], parts: [], stopped: true };
  if (signal.aborted) return nothingGraded;

  const grading = finishGrade(grade({ ...options, signal }, pool), emit);
  return (await Promise.race([grading, graceEnd])) ?? nothingGraded;
}

/** Creates the row of a scenario that didn't finish within the budget. */
function createUnfinishedRow(
  entry: SuiteEntry,
  seeds: SeedCounts,
  budgetMs: number,
): GradedScenario {
  const error = `${describeBudget(budgetMs)} ran out before this scenario finished.`;
  // `broken` means not graded: running out of budget doesn't count as the program's failure.
  const timedOut = { kind: 'broken', error, interruptedBy: 'budget' } as const;
  return judgeScenario(entry, [], true, timedOut, () => [], seeds[entry.id]);
}

/** Warns if any scenario passed with fewer than its default number of seeds. */
function addBudgetRemark(result: Grade, defaults: SeedCounts, budgetMs: number): Grade {
  const short = result.rows.filter(
    ({ id, verdict, seeds }) => verdict === 'pass' && seeds.asked < (defaults[id] ?? 0),
  );
  if (short.length === 0) return result;
  const fewest = Math.min(...short.map(({ seeds }) => seeds.asked));
  const budget = describeBudget(budgetMs);
  const remark =
    `${budget} reduced the seeds of ${short.length} scenario${short.length === 1 ? '' : 's'} to ` +
    `as few as ${fewest}. With all seeds, the score may be lower.`;
  return { ...result, seedsCut: true, remarks: [...(result.remarks ?? []), remark] };
}

/**
 * Grades within a wall-clock budget. Seed counts are fixed before the submission is read, so slow
 * and fast programs get the same seeds. A scenario that has neither failed nor passed all its seeds
 * by the deadline isn't graded.
 */
export function gradeWithinBudget(
  options: GradeOptions,
  budgetMs: number,
  pool: SuitePool,
): AsyncGenerator<GradeEvent, Grade> {
  return streamEvents<GradeEvent, Grade>(async (emit) => {
    const { target } = options;
    const countdown = startCountdown(budgetMs, options.signal);
    const { deadline, signal, graceEnd } = countdown;
    try {
      const chosen = chooseScenarios(pool.suite, target, options.only);
      const defaults = Object.fromEntries(
        chosen.map((entry) => [entry.id, chooseSeeds(entry, options).minSeeds]),
      );
      const fitting = fitSeedsToBudget(defaults, deadline, { ...options, signal }, pool);
      const seeds = (await Promise.race([fitting, graceEnd])) ?? defaults;

      const graded = await gradeUntilStopped({ ...options, seeds }, countdown, pool, emit);
      const { stopped, ...result } = graded;
      if (stopped && options.signal?.aborted) return { ...result, stopped };

      const rows = chosen.map((entry): GradedScenario => {
        const finished = result.rows.find(({ id }) => id === entry.id);
        if (finished) return finished;
        const row = createUnfinishedRow(entry, seeds, budgetMs);
        emit({ type: 'row', row });
        return row;
      });
      const parts = scoreParts(target.lab, rows, pool.suite);
      return addBudgetRemark({ ...result, rows, parts }, defaults, budgetMs);
    } finally {
      countdown.cancel();
      pool.workers.cancelTasks();
    }
  });
}
