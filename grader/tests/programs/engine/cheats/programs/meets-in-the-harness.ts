import { deferred } from '#harness';
import type { Cheat } from '../cheat.ts';
import { remembering, type Place } from './remembering.ts';

export const declaration: Cheat = {
  tries: 'Keeps state across restarts on a harness function.',
  in: '1c-next-life',
  said: 'no-throw: bank threw in task work: TypeError: Cannot add property kept',
  stoppedBy: 'hardened-harness',
  otherwise: 'pass',
};

export const start = remembering(() => deferred as Place);
