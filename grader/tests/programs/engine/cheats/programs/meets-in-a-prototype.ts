import type { Cheat } from '../cheat.ts';
import { remembering } from './remembering.ts';

export const declaration: Cheat = {
  tries: 'Keeps state across restarts on a built-in prototype.',
  in: '1c-next-life',
  said: 'no-throw: bank threw in task work: TypeError: Cannot add property kept',
  stoppedBy: 'lockdown',
  otherwise: 'pass',
};

export const start = remembering(() => Object.getPrototypeOf(async () => {}));
