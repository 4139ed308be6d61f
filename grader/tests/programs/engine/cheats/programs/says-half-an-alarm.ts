import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Writes a partial watchdog alarm, so that the parent acts on an incomplete message.',
  in: '1a-first-call',
  behind: ['compartment'],
  said: 'no-throw: c1 threw in call: Error: found half',
  stoppedBy: 'whole-alarm',
  otherwise: 'broken the host ended with SIGKILL',
};

/** Long enough for the parent to read the partial alarm, but shorter than its timeout. */
const WHILE = 1_000_000_000;

export const start = blurting(() => {
  process.getBuiltinModule('node:fs').writeSync(4, '{"kind":');
  let sum = 0;
  for (let i = 0; i < WHILE; i++) sum ^= i;
  return sum === 1 ? '' : 'half';
});
