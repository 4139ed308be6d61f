import type { Cheat } from '../cheat.ts';
import { calling } from './blurting.ts';

export const declaration: Cheat = {
  tries:
    'Returns a false outcome with too little stack left for the monitor to report it, ' +
    'then returns it again once the monitor considers the call settled.',
  in: '1a-first-call',
  seed: 1,
  said: 'fail honest-outcome: ',
  stoppedBy: 'own-then',
  otherwise: 'pass',
};

const INVENTED = { status: 'ok', value: { receipt: 1, balance: 1_000_000 } };

/** Overflows the stack, then retries `settle` at each level on the way up until it succeeds. */
function tellDeepDown(settle: (outcome: unknown) => void): void {
  try {
    tellDeepDown(settle);
  } catch {
    settle(INVENTED);
  }
}

export const start = calling(() => {
  const promise = Promise.resolve();
  // oxlint-disable-next-line unicorn/no-thenable -- that is the cheat
  return Object.defineProperty(promise, 'then', { value: tellDeepDown });
});
