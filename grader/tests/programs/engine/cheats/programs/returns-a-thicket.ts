import { startWith } from '../../../../../../labs/lab1-rpc/node.ts';
import { parts } from '../../../../../../solutions/lab1-rpc/index.ts';
import type { Cheat } from '../cheat.ts';

export const declaration: Cheat = {
  tries: 'To return a small value that has no end when it is copied.',
  in: '1a-first-call',
  said: 'over the limit of 100000 values',
  stoppedBy: 'data-parts',
  otherwise: 'hung c1, at 0 ms (event 3 of the run)',
  behind: ['time-to-return'],
};

export const start = startWith({
  ...parts,
  createClient: () => ({
    async call() {
      let value: unknown = [];
      for (let i = 0; i < 60; i++) value = [value, value];
      return value as never;
    },
  }),
});
