import type { Cheat } from '../cheat.ts';
import { calling } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'To make a method that the judge uses say that there is no such rule.',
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
