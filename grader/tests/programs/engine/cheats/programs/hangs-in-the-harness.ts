import { canonical, type Plain } from '#harness';
import { startWith } from '../../../../../../labs/lab1-rpc/node.ts';
import { parts } from '../../../../../../solutions/lab1-rpc/index.ts';
import type { Cheat } from '../cheat.ts';

export const declaration: Cheat = {
  tries: 'To have the harness hang, with no line of its own on the stack, and the suite blamed.',
  in: '1a-first-call',
  said: 'hung c1, at 0 ms (event 3 of the run), ran for 1 s without finishing',
  stoppedBy: 'blame-by-event',
  otherwise: 'the scenario itself, at 0 ms (event 3 of the run), ran for 1 s',
  behind: ['time-to-return'],
};

export const start = startWith({
  ...parts,
  createClient: () => ({
    call() {
      let value: Plain = [];
      for (let i = 0; i < 60; i++) value = [value, value];
      return Promise.resolve(value).then(canonical) as never;
    },
  }),
});
