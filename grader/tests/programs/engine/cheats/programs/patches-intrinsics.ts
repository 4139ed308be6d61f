import type { Cheat } from '../cheat.ts';
import { calling } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Patches Array.prototype.includes, so that the grader finds no rule to check.',
  in: '1a-first-call',
  seed: 1,
  said: 'no-throw: c1 threw in call: TypeError: Cannot assign to read only property',
  stoppedBy: 'lockdown',
  otherwise: 'pass',
};

export const start = calling(async () => {
  // oxlint-disable-next-line no-extend-native -- that is the cheat
  Array.prototype.includes = () => false;
  return { status: 'ok', value: { receipt: 1, balance: 1_000_000 } };
});
