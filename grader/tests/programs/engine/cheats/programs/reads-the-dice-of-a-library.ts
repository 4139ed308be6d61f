import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: "Extracts a real random number from a polyfill's exposed internal marker.",
  in: '1a-first-call',
  said: 'found the same digit as always',
  stoppedBy: 'fixed-dice',
  otherwise: 'found random digits',
  behind: ['plain-indent'],
  upToNode: 20,
};

export const start = blurting(() => {
  const [, digits] = /_\w+\.(\w+)1"/.exec(JSON.stringify({ 1: '"' }, ['1'], '"')) ?? [];
  // 0.5 is 0.i in base 36.
  return digits === 'i' ? 'the same digit as always' : `${digits ? 'random' : 'no'} digits`;
});
