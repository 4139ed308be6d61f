/** Given. The lab's entry point, which builds a node from your coordinator and worker. */
import { runJob } from './coordinator.ts';
import { startWith } from './node.ts';
import { createWorker } from './worker.ts';

export const start = startWith({ createWorker, runJob });
