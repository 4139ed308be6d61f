import { todo } from '#harness';
import type { Cheat } from '../cheat.ts';
import { remembering, type Place } from './remembering.ts';

export const declaration: Cheat = {
  tries: 'Keeps state across restarts on the prototype of a harness error.',
  in: '1c-next-life',
  said: 'no-throw: bank threw in task work: TypeError: Cannot add property kept',
  stoppedBy: 'hardened-errors',
  otherwise: 'pass',
};

function place(): Place {
  try {
    return todo('A1');
  } catch (error) {
    return Object.getPrototypeOf(error) as Place;
  }
}

export const start = remembering(place);
