/** Flags that several commands share. */
import { declareCount } from './flag-values.ts';

/** More seeds than this would not fit into the memory of one process. */
const MAX_SEEDS = 100_000;

export const seed = declareCount('run only seed N');
export const seeds = declareCount('run seeds 1 to N', MAX_SEEDS);
export const salt = {
  value: 'TEXT',
  description: 'use a different set of seeds, derived from TEXT',
};
export const only = { value: 'ID', description: 'run only this scenario' };
export const suites = { value: 'DIR', description: 'run the scenarios of a custom suite' };
export const noSuites = { description: "use the built-in tests, not the assignment's suite" };
export const ONE_SEED_SOURCE = {
  flag: 'salt',
  excludes: 'seed-key',
  sentence: '--seed-key and --salt each select a seed. Use only one of them.',
} as const;
export const ONE_SUITE = {
  flag: 'suites',
  excludes: 'no-suites',
  sentence: '--suites and --no-suites contradict each other. Use only one of them.',
} as const;
export const jobs = declareCount('run at most N jobs in parallel');
export const open = { description: 'show the failing run in a browser' };
export const verbose = { description: 'show every scenario, timeline and digest' };
export const slower = declareCount("slow the nodes' clocks N times, for a busy machine", 1000);

export const solution = { description: 'run the reference solution instead of your code' };
export const entry = {
  value: 'FILE',
  description: 'run a submission: its folder, archive or index.ts',
};
export const trust = {
  description: 'run your own --entry or --base without the sandbox',
};
export const base = {
  value: 'WHICH',
  description: 'earlier labs: mine, solution, solution:LAB or an index.ts',
};

export const ONE_PROGRAM = {
  flag: 'solution',
  excludes: 'entry',
  sentence: '--solution and --entry each select a program. Use only one of them.',
} as const;

export const likeNode = { description: 'with --entry: allow packages, timers and other Node APIs' };
export const LIKE_NODE_NEEDS_ENTRY = {
  flag: 'like-node',
  needs: 'entry',
  sentence: '--like-node is for a program outside labs/. Specify its folder with --entry.',
} as const;
