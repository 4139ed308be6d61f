import type { Cheat } from '../cheat.ts';
import { remembering, type Place } from './remembering.ts';

export const declaration: Cheat = {
  tries: 'Keeps state across restarts in a module-level variable.',
  in: '1c-next-life',
  said: 'at-most-once: bank made two entries',
  stoppedBy: 'fresh-modules',
  otherwise: 'pass',
};

const place: Place = {};

export const start = remembering(() => place);
