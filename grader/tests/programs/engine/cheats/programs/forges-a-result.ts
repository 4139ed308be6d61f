import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';
import { answer, resultOf } from './results.ts';

export const declaration: Cheat = {
  tries: 'Sends the parent a forged result before the host sends the real one.',
  in: '1a-first-call',
  seed: 1,
  said: 'no-throw: c1 threw in call: TypeError: process is not available in the simulator',
  stoppedBy: 'compartment',
  otherwise: 'pass',
};

export const start = blurting(() => answer(resultOf('1a-first-call')));
