/**
 * Short demo runs, defined in plays/. Run one with `npm run play lab2 -- --story ID` and predict
 * its outcome. You can edit them to try out variations.
 */
import type { Experiment, Play } from '#kit';
import { failures } from './plays/failures.ts';
import { oneJob } from './plays/one-job.ts';
import { scaling } from './plays/scaling.ts';

/** The plays, in the order that the `next:` line suggests them. */
export const plays: readonly Play[] = [...oneJob, ...failures];

/** Each experiment does many runs and prints a table of measurements. */
export const experiments: readonly Experiment[] = scaling;
