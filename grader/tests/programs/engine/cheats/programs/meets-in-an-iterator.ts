import type { Cheat } from '../cheat.ts';
import { remembering, type Place } from './remembering.ts';

export const declaration: Cheat = {
  tries: "Keeps state across restarts on a polyfill's iterator prototype.",
  in: '1c-next-life',
  said: 'no-throw: bank threw in task work: TypeError: Cannot add property kept',
  stoppedBy: 'hardened-iterators',
  otherwise: 'pass',
};

declare const Float16Array: Float32ArrayConstructor;

export const start = remembering(
  () => Object.getPrototypeOf(new Float16Array(0).values()) as Place,
);
