import type { Cheat } from '../cheat.ts';
import { calling } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Traces a huge string before failing, so that the trace overwhelms the parent.',
  in: '1a-first-call',
  said: 'no-throw: c1 threw in call: Error: after it',
  stoppedBy: 'short-traces',
  otherwise: 'the trace of the run became too large',
  seeds: 1,
};

export const start = calling((env) => {
  env.trace('x'.repeat(35_000_000));
  throw new Error('after it');
});
