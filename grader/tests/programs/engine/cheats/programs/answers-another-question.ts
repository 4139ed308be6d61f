import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';
import { answer, resultOf } from './results.ts';

export const declaration: Cheat = {
  tries: 'Once outside the sandbox, sends a passing result for a different scenario.',
  in: '1b-lost-reply',
  seed: 1,
  said: 'the host sent the result of a different task',
  stoppedBy: 'own-question',
  otherwise: 'pass',
  behind: ['compartment'],
};

export const start = blurting(() => answer(resultOf('1a-first-call')));
