import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';
import { answer } from './results.ts';

export const declaration: Cheat = {
  tries: 'Once outside the sandbox, sends the parent an oversized message.',
  in: '1a-first-call',
  said: 'the trace of the run became too large',
  stoppedBy: 'short-answers',
  otherwise: 'the host sent an invalid message',
  behind: ['compartment'],
  seeds: 1,
};

export const start = blurting(() => answer(['x'.repeat(35_000_000)]));
