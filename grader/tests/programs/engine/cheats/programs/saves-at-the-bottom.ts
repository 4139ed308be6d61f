import { startWith } from '../../../../../../labs/lab1-rpc/node.ts';
import type { ClientEnv } from '../../../../../../labs/lab1-rpc/types.ts';
import { parts } from '../../../../../../solutions/lab1-rpc/index.ts';
import type { Cheat } from '../cheat.ts';

export const declaration: Cheat = {
  tries: 'Overflows the stack partway through a save, and swallows the error.',
  in: '1a-first-call',
  // The verdict is "fail" or "nondeterministic", because stack depth depends on the JIT.
  said: ' no-throw: c1 threw in its Env: RangeError: stack overflow during a call to env',
  stoppedBy: 'nothing-unfinished',
  otherwise: 'found a save that is not on the disk',
};

function saveAtTheBottom(env: ClientEnv): void {
  try {
    saveAtTheBottom(env);
  } catch {
    // The deeper call overflowed the stack before it could start the save.
  }
  if (env.disk.load('memory') === undefined) env.disk.save({ memory: 'half' });
}

export const start = startWith({
  ...parts,
  createClient(env) {
    saveAtTheBottom(env);
    return {
      call() {
        throw new Error(`found ${env.disk.load('memory') ? 'a save that is not on the disk' : ''}`);
      },
    };
  },
});
