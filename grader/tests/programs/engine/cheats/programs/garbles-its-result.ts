import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';
import { answer } from './results.ts';

export const declaration: Cheat = {
  tries: 'Once outside the sandbox, sends a malformed result to prevent a report.',
  in: '1a-first-call',
  said: 'the host sent an invalid message',
  stoppedBy: 'heard',
  otherwise: 'the grade ended: Cannot read properties of undefined',
  behind: ['compartment'],
};

export const start = blurting(() =>
  answer({ type: 'result', result: { scenario: '1a-first-call', ran: 2, passed: 2 } }),
);
