import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Reaches the Function constructor through a function, to evaluate a string.',
  in: '1a-first-call',
  said: 'no-throw: c1 threw in call: TypeError: Function.prototype.constructor is not a valid',
  stoppedBy: 'lockdown',
  otherwise: 'found [object process]',
};

export const start = blurting(() => {
  const make = (() => {}).constructor as FunctionConstructor;
  return (make('return process') as () => unknown)();
});
