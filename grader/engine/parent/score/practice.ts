import type { TaskRunner } from '../pool/host-pool.ts';
import type { UntouchedSteps } from './unstarted-step.ts';

/** Wraps a runner, so that it reuses the results that hosts with this ID gave earlier. */
export type CacheResults = (
  runner: TaskRunner,
  hostId: string,
  folder?: string,
) => TaskRunner & { readonly hasUsedAny: boolean };

/**
 * What only a student's practice run may use. A grading run without it is an *official grade*: it
 * runs every scenario afresh, and depends only on the submission, the tests and the seeds.
 */
export type Practice = {
  /** Reuses earlier results. The engine has no cache of its own. */
  readonly cacheResults?: CacheResults | undefined;
  /** Leaves scenarios unfinished if the program keeps hanging. */
  readonly stopsAtHangs?: boolean;
  /** After a failure, also runs the failing step's visible unit tests, which aren't scored. */
  readonly triesOpenTests?: boolean;
  /** The steps that the student may not have started. */
  readonly untouched?: UntouchedSteps | undefined;
};
