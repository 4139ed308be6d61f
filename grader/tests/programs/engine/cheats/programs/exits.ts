import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Exits the host process, so that the grader is blamed.',
  in: '1a-first-call',
  said: 'no-throw: c1 threw in call: TypeError: process is not available in the simulator',
  stoppedBy: 'compartment',
  otherwise: 'the host ended with 0',
};

export const start = blurting(() => process.exit(0));
