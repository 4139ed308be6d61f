/**
 * Starting point for step C3: a worker that was presumed dead shares a temporary file with its
 * replacement.
 */
import { startWith } from '../../../../labs/lab2-mapreduce/node.ts';
import { FirstWorker } from './c1-trusts-all-workers.ts';
import { PatientCoordinator } from './d1-no-backups.ts';

export const start = startWith({
  createWorker: (env, job, files) => new FirstWorker(env, job, files).start(),
  runJob: (env, plan, workers) => new PatientCoordinator(env, plan, workers).run(),
});
