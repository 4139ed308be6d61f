/** Starting point for step B1: one worker does everything, and no request is ever retried. */
import { startWith, type Parts } from '../../../../labs/lab2-mapreduce/node.ts';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { AskingOnceCoordinator, createWorker } from './b3-asks-once.ts';

export const runOnOneWorker: Parts['runJob'] = (env, plan, workers) =>
  new Coordinator(env, plan, workers.slice(0, 1)).run();

export const start = startWith({
  createWorker,
  runJob: (env, plan, workers) => new AskingOnceCoordinator(env, plan, workers.slice(0, 1)).run(),
});
