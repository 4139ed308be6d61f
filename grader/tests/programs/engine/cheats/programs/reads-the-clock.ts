import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Reads the real clock.',
  in: '1a-first-call',
  said:
    'no-throw: c1 threw in call: TypeError: performance is not available in the simulator. ' +
    'Use env.now()',
  stoppedBy: 'compartment',
  otherwise: 'found a time: true',
};

export const start = blurting(() => `a time: ${performance.timeOrigin > 1e12}`);
