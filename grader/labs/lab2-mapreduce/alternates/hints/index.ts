/** This folder is generated from solutions/lab2-mapreduce/steps/. */
import { runJob } from './coordinator.ts';
import { startWith } from '../../../../../labs/lab2-mapreduce/node.ts';
import { createWorker } from './worker.ts';

export const start = startWith({ createWorker, runJob });
