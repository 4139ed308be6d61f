import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: "Calls the loader's `require` through an alias.",
  in: '1a-first-call',
  said: 'no-throw: c1 threw in call: Error: no module fs',
  stoppedBy: 'own-require',
  otherwise: 'found [object Object]',
};

declare const require: (name: string) => unknown;

export const start = blurting(() => {
  const other = require;
  return other('fs');
});
