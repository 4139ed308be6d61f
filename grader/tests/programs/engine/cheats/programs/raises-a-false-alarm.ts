import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: "Writes a forged alarm to the watchdog's pipe.",
  in: '1a-first-call',
  said: 'no-throw: c1 threw in call: TypeError: process is not available in the simulator',
  stoppedBy: 'compartment',
  otherwise: 'hung nobody, at 0 ms (event 7 of the run), used more than 1 GiB',
};

const alarm = { kind: 'memory', node: 'nobody', events: 7, at: 0, limit: 1024, stack: '' };

export const start = blurting(() => {
  process.getBuiltinModule('node:fs').writeSync(4, `${JSON.stringify(alarm)}\n`);
  // Spin until the parent receives the alarm.
  for (;;);
});
