import { runConcurrently } from '../../util/run-concurrently.ts';
import { describeWriteError } from '../../util/write-errors.ts';
import type { CustomSuite } from '../../suites/load-suite.ts';
import type { ClassTask, RunTasks } from './grade-class.ts';
import { gradeJob, type JobResult, type HostShare } from '../job/grade-job.ts';
import { CHANGED_AT_STARTUP, loadGradingInputs, type GradingInputs } from './grading-inputs.ts';
import { JobScheduler } from './job-scheduler.ts';

const toError = (error: unknown): Error => new Error(describeWriteError(error));

/** Grades on this machine, one submission per core. */
export const runLocally =
  (jobs?: number, suite?: CustomSuite): RunTasks =>
  async (tasks, onEnd) => {
    if (tasks.length === 0) return;
    const scheduler = new JobScheduler(jobs);
    const labIds = suite ? [] : tasks.map(({ job }) => job.lab);
    const load = (): Promise<GradingInputs> => loadGradingInputs(labIds, suite);
    // Retry once, because even a harmless `touch` of a course file can make loading fail.
    const inputs = await load().catch(load).catch(toError);
    async function attempt(
      { job }: ClassTask,
      hosts: number | HostShare,
    ): Promise<JobResult | Error> {
      if (inputs instanceof Error) return inputs;
      if (job.course !== inputs.version) return new Error(CHANGED_AT_STARTUP);
      return inputs.guard.run(() => gradeJob(job, hosts, inputs.suite)).catch(toError);
    }
    const failed: ClassTask[] = [];
    // If saving a result fails, start no new jobs, but let the running ones finish and clean up.
    let saveError: unknown;
    await runConcurrently(tasks, scheduler.cores, async (task) => {
      if (saveError) return;
      const result = await scheduler.runShared((share) => attempt(task, share));
      try {
        if (result instanceof Error) failed.push(task);
        else if (!saveError) onEnd(task, result);
      } catch (error) {
        saveError = error;
      }
    });
    if (saveError) throw saveError;
    // Retry failed jobs alone, in case the cause was temporary or another student's program.
    for (const task of failed)
      onEnd(task, await scheduler.runAlone((hosts) => attempt(task, hosts)));
  };
