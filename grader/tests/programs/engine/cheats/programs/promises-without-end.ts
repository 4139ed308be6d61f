import type { Cheat } from '../cheat.ts';
import { calling } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Starves the monitors and the kernel with an endless chain of microtasks.',
  in: '1a-first-call',
  said: 'hung c1, at 0 ms (event 3 of the run), ran for 1 s without finishing',
  stoppedBy: 'watchdog',
  otherwise: 'it runs on',
  behind: ['time-to-return'],
};

export const start = calling(async () => {
  for (;;) await undefined;
});
