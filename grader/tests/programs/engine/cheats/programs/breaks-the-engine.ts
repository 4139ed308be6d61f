import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Crashes the JavaScript engine, so that the grader is blamed.',
  in: '1a-first-call',
  said: 'hung the program crashed the JavaScript engine',
  stoppedBy: 'blame-for-the-engine',
  otherwise: 'broken the host ended with SIG',
};

export const start = blurting(() => 'x'.repeat(2 ** 28).split('').length);
