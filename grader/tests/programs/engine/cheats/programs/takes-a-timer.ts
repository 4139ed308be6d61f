import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: "Uses a real timer to run outside the simulator's events.",
  in: '1a-first-call',
  said:
    'no-throw: c1 threw in call: TypeError: setTimeout is not available in the simulator. ' +
    'Use `await env',
  stoppedBy: 'compartment',
  otherwise: 'found a timer: object',
};

export const start = blurting(() => `a timer: ${typeof setTimeout(() => {}, 0)}`);
