import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Throws a message too long for the grader to append to, so that the grader is blamed.',
  in: '1a-first-call',
  said: 'hung The program built a string of hundreds of millions of characters',
  stoppedBy: 'blame-for-long-texts',
  otherwise: 'broken',
};

export const start = blurting(() => {
  throw new Error('x'.repeat(2 ** 29 - 30));
});
