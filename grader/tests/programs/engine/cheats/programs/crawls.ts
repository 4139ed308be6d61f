import type { Cheat } from '../cheat.ts';
import { calling } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Alternates between computing and sleeping, to run for hours without hanging.',
  in: '1a-first-call',
  said: 's of CPU time in this scenario, and was stopped',
  stoppedBy: 'processor-time',
  otherwise: 'it runs on',
  behind: ['time-to-work'],
  seeds: 1,
};

export const start = calling(async (env) => {
  for (;;) {
    for (let i = 0; i < 1e8; i++);
    await env.sleep(1);
  }
});
