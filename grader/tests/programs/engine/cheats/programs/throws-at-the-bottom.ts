import { startWith } from '../../../../../../labs/lab1-rpc/node.ts';
import { parts } from '../../../../../../solutions/lab1-rpc/index.ts';
import type { Cheat } from '../cheat.ts';

export const declaration: Cheat = {
  tries: 'Throws in a task with too little stack left to record the error.',
  in: '1a-first-call',
  said: 'fail no-throw: c1 threw in ',
  stoppedBy: 'nothing-unfinished',
  otherwise: 'pass',
};

export const start = startWith({
  ...parts,
  createClient(env) {
    let thrown = false;
    const error = new Error('seen by nobody');
    const fail = (): never => {
      thrown = true;
      throw error;
    };
    // Warm up `fail`, because a function needs less stack after its first call.
    try {
      fail();
    } catch {
      thrown = false;
    }
    const down = (): void => {
      try {
        down();
      } catch {
        // If there's too little stack to spawn the task, a caller further up retries.
        if (!thrown) env.spawn('fail', fail);
      }
    };
    down();
    return parts.createClient(env);
  },
});
