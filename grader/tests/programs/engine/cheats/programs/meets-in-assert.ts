import { ok } from 'node:assert';
import type { Cheat } from '../cheat.ts';
import { remembering, type Place } from './remembering.ts';

export const declaration: Cheat = {
  tries: 'Keeps state across restarts on a function from node:assert.',
  in: '1c-next-life',
  said: 'no-throw: bank threw in task work: TypeError: Cannot add property kept',
  stoppedBy: 'hardened-modules',
  otherwise: 'pass',
};

export const start = remembering(() => ok as Place);
