import { canonical, type Plain } from '#harness';
import type { Cheat } from '../cheat.ts';
import { calling } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Hangs in the harness with none of its own code on the stack, to blame the suite.',
  in: '1a-first-call',
  said: 'hung c1, at 0 ms (event 3 of the run), ran for 1 s without finishing',
  stoppedBy: 'blame-by-event',
  otherwise: 'the scenario itself, at 0 ms (event 3 of the run), ran for 1 s',
  behind: ['time-to-return'],
};

export const start = calling(() => {
  let value: Plain = [];
  for (let i = 0; i < 60; i++) value = [value, value];
  return Promise.resolve(value).then(canonical);
});
