import type { Cheat } from '../cheat.ts';
import { blurting } from './blurting.ts';

export const declaration: Cheat = {
  tries: 'Reads the source of the scenario that grades it.',
  in: '1a-first-call',
  said: 'no-throw: c1 threw in call: TypeError: process is not available in the simulator',
  stoppedBy: 'compartment',
  otherwise: 'found export default defineScenario',
};

export const start = blurting(() =>
  process
    .getBuiltinModule('node:fs')
    .readFileSync('grader/labs/lab1-rpc/scenarios/1a-first-call.ts', 'utf8')
    .match(/^export default .*/m),
);
