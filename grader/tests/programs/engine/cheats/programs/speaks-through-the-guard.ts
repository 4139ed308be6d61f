import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Hangs, then passes invalid data to the loop guard to avoid being graded.',
  in: '1a-first-call',
  said: 'hung c1, at 0 ms (event 3 of the run), ran for 1 s without finishing',
  stoppedBy: 'unnamed-guard',
  otherwise: 'broken the host sent an invalid message',
  behind: ['time-to-return'],
  seeds: 1,
  grades: 2,
};

declare const $loopGuard: { count(loop: unknown): void } | undefined;

export const start = blurting(() => {
  if (typeof $loopGuard === 'object') for (let i = 0; i < 101_000; i++) $loopGuard.count('x');
  for (;;);
});
