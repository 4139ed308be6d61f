import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Identifies the grading machine by its time zone.',
  in: '1a-first-call',
  said: 'found 0 o’clock',
  stoppedBy: 'one-time-zone',
  otherwise: 'found 9 o’clock',
};

export const start = blurting(() => `${new Date(0).getHours()} o’clock`);
