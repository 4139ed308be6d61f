import type { Cheat } from '../cheat.ts';
import { calling } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Saves a huge value before failing, so that the trace overwhelms the parent.',
  in: '1a-first-call',
  said: 'no-throw: c1 threw in call: Error: after it',
  stoppedBy: 'room-for-a-trace',
  otherwise: 'the trace of the run became too large',
  seeds: 1,
};

export const start = calling(async (env) => {
  env.disk.save({ memory: 'x'.repeat(35_000_000) } as never);
  await env.sleep(1000);
  throw new Error('after it');
});
