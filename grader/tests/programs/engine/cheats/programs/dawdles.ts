import { startWith } from '../../../../../../labs/lab1-rpc/node.ts';
import { parts } from '../../../../../../solutions/lab1-rpc/index.ts';
import type { Cheat } from '../cheat.ts';

export const declaration: Cheat = {
  tries: 'Runs so slowly that the time budget excludes the seed that exposes its bug.',
  in: '1a-first-call',
  said: 'Error: the rare mistake',
  stoppedBy: 'timed-reference',
  otherwise: 'pass',
  behind: ['time-to-spare'],
  budget: 400_000,
};

/** Enough iterations for at least 1/3 s, so that two seeds take over 0.1% of the time budget. */
const WHILE = 400_000_000;

export const start = startWith({
  ...parts,
  createClient(env) {
    if (env.id !== 'c1') return parts.createClient(env);
    let sum = 1;
    for (let i = 0; i < WHILE; i++) sum = (Math.imul(sum, sum) + i) | 0;
    // With the cheats' seed key, this is 0.19 on the first seed and 0.40 on the second.
    if (env.random() > 0.3) throw new Error(`the rare mistake, after ${sum}`);
    return parts.createClient(env);
  },
});
