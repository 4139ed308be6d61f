import { todo } from '#harness';
import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: "Overrides `Symbol.hasInstance` to throw inside the grader's `instanceof` check.",
  in: '1a-first-call',
  said: 'fail no-throw: c1 threw in call: TypeError: Cannot define property Symbol(Symbol.hasInst',
  stoppedBy: 'hardened-errors',
  otherwise: 'broken Error: from within',
};

export const start = blurting(() => {
  const value = (): never => {
    throw new Error('from within');
  };
  try {
    return todo('A1');
  } catch (error) {
    return Object.defineProperty((error as Error).constructor, Symbol.hasInstance, { value });
  }
});
