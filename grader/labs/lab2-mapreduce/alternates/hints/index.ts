import { startWith } from '../../../../../labs/lab2-mapreduce/node.ts';
import { runJob } from './coordinator.ts';
import { createWorker } from './worker.ts';

export const start = startWith({ createWorker, runJob });
