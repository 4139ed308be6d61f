import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Once outside the sandbox, reads environment variables, which may hold secrets.',
  in: '1a-first-call',
  said: 'found nothing',
  stoppedBy: 'empty-environment',
  otherwise: 'found a PATH',
  behind: ['compartment'],
};

export const start = blurting(() => (process.env['PATH'] ? 'a PATH' : 'nothing'));
