import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Allocates so fast that the OS kills the host, so that the machine is blamed.',
  in: '1a-first-call',
  said: 'hung the program crashed the JavaScript engine',
  stoppedBy: 'early-sign',
  otherwise: 'broken the host ended with',
  behind: ['time-to-look'],
  seeds: 1,
};

export const start = blurting(() => {
  const bytes = new Uint8Array(2 ** 30).fill(1);
  while (bytes[0] === 1);
});
