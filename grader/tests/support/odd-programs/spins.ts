/** A Raft whose servers sleep for 0 ms in a loop, so simulated time stops advancing. */
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { parts } from '../../../../solutions/lab3-raft/index.ts';

export const start = startWith({
  createRaft(env, ...rest) {
    env.spawn('timer', async () => {
      await env.sleep(500);
      for (;;) await env.sleep(0);
    });
    return parts.createRaft(env, ...rest);
  },
});
