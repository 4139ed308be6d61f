/**
 * Short example runs, defined in plays/. Predict what happens, then watch: npm run play lab4 --
 * --story ID. Try editing one, for example to drop a different message.
 */
import type { Experiment, Play } from '#kit';
import { costs } from './plays/costs.ts';
import { counters } from './plays/counter.ts';
import { deposed } from './plays/deposed.ts';
import { forgotten } from './plays/forgotten.ts';
import { leases } from './plays/lease.ts';
import { oneWrite } from './plays/one-write.ts';
import { retries } from './plays/retries.ts';
import { sessionReads } from './plays/session-read.ts';

/** Listed in the order that the `next:` prompt follows. */
export const plays: readonly Play[] = [
  ...oneWrite,
  ...deposed,
  ...counters,
  ...retries,
  ...sessionReads,
  ...leases,
];

/** Each of these does many runs and prints a table. */
export const experiments: readonly Experiment[] = [...costs, ...forgotten];
