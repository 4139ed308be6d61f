import { describeWriteError } from '../../engine/saved/write-errors.ts';
import type { CustomSuite } from '../../engine/suites/load-suite.ts';
import { gradeJob, preloadLabs } from './grade-job.ts';
import type { ClassTask, RunTasks } from './grade-class.ts';

/**
 * Grades on this machine, one submission after the other: each uses all cores, and has processes of
 * its own, so that no program can reach the grade of another.
 */
export const runHere =
  (jobs?: number, suite?: CustomSuite): RunTasks =>
  async (tasks, onEnd) => {
    if (!suite) await preloadLabs(tasks.map(({ job }) => job.lab));
    const attempt = ({ job }: ClassTask) =>
      gradeJob(job, jobs, suite).catch((error: unknown) => new Error(describeWriteError(error)));
    const failed: ClassTask[] = [];
    for (const task of tasks) {
      const result = await attempt(task);
      if (result instanceof Error) failed.push(task);
      else onEnd(task, result);
    }
    // What went wrong with this machine may be over by the end of the class.
    for (const task of failed) onEnd(task, await attempt(task));
  };
