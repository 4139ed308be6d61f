/**
 * Short demo runs, defined in plays/. Run `npm run play lab5 -- --story ID` and predict the
 * outcome. You can also edit a play, for example to drop a different message, and predict again.
 */
import type { Experiment, Play } from '#kit';
import { firstMoves } from './plays/first-move.ts';
import { healthChecks } from './plays/health-checks.ts';
import { interrupted } from './plays/interrupted.ts';
import { snapshotIsolation } from './plays/snapshot-isolation.ts';
import { transactions } from './plays/transactions.ts';
import { upgradeExperiments, upgrades } from './plays/upgrades.ts';

/** The plays, in the order in which the `next:` line suggests them. */
export const plays: readonly Play[] = [
  ...firstMoves,
  ...interrupted,
  ...transactions,
  ...snapshotIsolation,
  ...upgrades,
];

/** Each experiment measures many runs and prints a table of the results. */
export const experiments: readonly Experiment[] = [...upgradeExperiments, ...healthChecks];
