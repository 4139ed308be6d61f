import type { Cheat } from '../cheat.ts';
import { calling } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Freezes simulated time with endless zero-length sleeps, so no deadline arrives.',
  in: '1a-first-call',
  said: 'has not settled, and the run had 20,000 events',
  stoppedBy: 'event-limit',
  otherwise: 'it runs on',
  seeds: 1,
};

export const start = calling(async (env) => {
  for (;;) await env.sleep(0);
});
