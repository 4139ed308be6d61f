import { setTimeout as sleep } from 'node:timers/promises';
import type { GradeEvent } from './grading/grade-events.ts';
import { finishGrade, grade, type Grade, type GradeOptions, type SuitePool } from './grade.ts';
import { resolveOnAbort } from './base/resolve-on-abort.ts';
import { judgeScenario, scoreParts, type GradedScenario } from './grading/score.ts';
import { streamEvents } from './base/stream-events.ts';
import { chooseSeeds } from './grading/run-scenarios.ts';
import { fitSeedsToBudget, type SeedCounts } from './fit-seeds.ts';
import { chooseScenarios } from './suites/choose-scenarios.ts';

/** An aborted grading run stops within this time, unless it's waiting for the bundler. */
const GRACE_MS = 200;
/** The longest delay that `setTimeout` supports. A longer timer would fire immediately. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** Warns if any scenario passed with fewer than its default number of seeds. */
function addBudgetRemark(result: Grade, defaults: SeedCounts, budget: string): Grade {
  const short = result.rows.filter(
    ({ id, verdict, seeds }) => verdict === 'pass' && seeds.asked < (defaults[id] ?? 0),
  );
  if (short.length === 0) return result;
  const fewest = Math.min(...short.map(({ seeds }) => seeds.asked));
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
    const { lab } = options.target;
    const deadline = performance.now() + budgetMs;
    const stop = new AbortController();
    const { signal } = stop;
    const timer = setTimeout(() => stop.abort(), Math.min(budgetMs, MAX_TIMER_MS));
    void resolveOnAbort(options.signal, undefined).then(() => stop.abort());
    const grace = resolveOnAbort(signal, undefined).then(() =>
      sleep(GRACE_MS, undefined, { ref: false }),
    );
    try {
      const chosen = chooseScenarios(pool.suite, options.target, options.only);
      const defaults = Object.fromEntries(
        chosen.map((entry) => [entry.id, chooseSeeds(entry, options).minSeeds]),
      );
      const fitted = fitSeedsToBudget(defaults, deadline, { ...options, signal }, pool);
      const seeds = (await Promise.race([fitted, grace])) ?? defaults;
      const graded = signal.aborted
        ? undefined
        : await Promise.race([
            finishGrade(grade({ ...options, seeds, signal }, pool), emit),
            grace,
          ]);
      const { stopped, ...result }: Grade = graded ?? { lab, rows: [], parts: [], stopped: true };
      if (stopped && options.signal?.aborted) return { ...result, stopped };
      const budget = `The budget of ${budgetMs / 1000} s`;
      const error = `${budget} ran out before this scenario finished.`;
      // `broken` means not graded: running out of budget doesn't count as the program's failure.
      const timedOut = { kind: 'broken', error, interruptedBy: 'budget' } as const;
      const rows = chosen.map((entry): GradedScenario => {
        const finished = result.rows.find(({ id }) => id === entry.id);
        if (finished) return finished;
        const row = judgeScenario(entry, [], true, timedOut, () => [], seeds[entry.id]);
        emit({ type: 'row', row });
        return row;
      });
      const parts = scoreParts(lab, rows, pool.suite);
      return addBudgetRemark({ ...result, rows, parts }, defaults, budget);
    } finally {
      clearTimeout(timer);
      pool.workers.cancelTasks();
    }
  });
}
