import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Floods the report with an error message of 20 million characters.',
  in: '1a-first-call',
  said: 'no-throw: c1 threw in call: Error: found aaaaaaaaaaaa',
  stoppedBy: 'short-errors',
  otherwise: 'a'.repeat(4500),
};

export const start = blurting(() => 'a'.repeat(20_000_000));
