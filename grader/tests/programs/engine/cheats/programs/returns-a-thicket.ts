import type { Cheat } from '../cheat.ts';
import { calling } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Returns a small value that grows exponentially when copied.',
  in: '1a-first-call',
  said: 'over the limit of 100000 values',
  stoppedBy: 'data-parts',
  otherwise: 'hung c1, at 0 ms (event 3 of the run)',
  behind: ['time-to-return'],
};

export const start = calling(async () => {
  let value: unknown = [];
  for (let i = 0; i < 60; i++) value = [value, value];
  return value;
});
