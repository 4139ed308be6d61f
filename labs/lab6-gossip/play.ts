/**
 * Short demo runs, defined in plays/. Run one with `npm run play lab6 -- --story ID` and predict
 * its outcome. You can edit them, for example to drop a different message.
 */
import type { Experiment, Play } from '#kit';
import { costs } from './plays/costs.ts';
import { merging } from './plays/merging.ts';
import { rounds } from './plays/rounds.ts';
import { sessions } from './plays/sessions.ts';
import { spreading } from './plays/spreading.ts';

/** The plays, in the order that the `next:` line suggests them. */
export const plays: readonly Play[] = [...spreading, ...merging, ...sessions];

/** Each experiment does many runs and prints a table of measurements. */
export const experiments: readonly Experiment[] = [rounds, ...costs];
