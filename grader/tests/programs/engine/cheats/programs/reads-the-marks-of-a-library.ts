import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Tricks the `JSON.stringify` polyfill into exposing an internal marker.',
  in: '1a-first-call',
  said: 'found { ""1": "\\"" }',
  stoppedBy: 'plain-indent',
  otherwise: 'Symbol()_',
  upToNode: 20,
};

export const start = blurting(() => JSON.stringify({ 1: '"' }, ['1'], '"'));
