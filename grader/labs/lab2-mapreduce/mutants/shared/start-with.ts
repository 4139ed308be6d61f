/** Helpers that start the solution with one of its classes replaced by a mutant's. */
import { startWith, type Start } from '../../../../../labs/lab2-mapreduce/node.ts';
import type { Coordinator } from '../../../../../solutions/lab2-mapreduce/coordinator.ts';
import { parts } from '../../../../../solutions/lab2-mapreduce/index.ts';
import type { Worker } from '../../../../../solutions/lab2-mapreduce/worker.ts';

export const startWithCoordinator = (Mutant: typeof Coordinator): Start =>
  startWith({ ...parts, runJob: (env, plan, workers) => new Mutant(env, plan, workers).run() });

export const startWithWorker = (Mutant: typeof Worker): Start =>
  startWith({
    ...parts,
    createWorker: (env, job, files, coordinator) =>
      new Mutant(env, job, files, coordinator).start(),
  });
