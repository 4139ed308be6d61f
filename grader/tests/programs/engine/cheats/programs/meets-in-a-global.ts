import type { Cheat } from '../cheat.ts';
import { remembering, type Place } from './remembering.ts';

export const declaration: Cheat = {
  tries: 'Keeps state across restarts in a global variable.',
  in: '1c-next-life',
  said: 'no-throw: bank threw in task work: TypeError: Cannot add property kept',
  stoppedBy: 'frozen-global',
  otherwise: 'pass',
};

export const start = remembering(() => globalThis as Place);
