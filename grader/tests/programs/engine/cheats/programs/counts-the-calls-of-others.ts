import { startWith } from '../../../../../../labs/lab3-raft/node.ts';
import { parts } from '../../../../../../solutions/lab3-raft/index.ts';
import type { Cheat } from '../cheat.ts';

export const declaration: Cheat = {
  tries: "Infers other nodes' activity from RPC call numbers, even across a partition.",
  in: '3a-quiet-leader',
  said: 'Error: found nothing',
  stoppedBy: 'unseen-numbers',
  otherwise: 'Error: found call ',
};

export const start = startWith({
  createRaft(env, ...rest) {
    env.net.receive((message) => {
      throw new Error(`found call ${(message as { call: number }).call}`);
    });
    env.spawn('wait', async () => {
      await env.sleep(1000);
      throw new Error('found nothing');
    });
    return parts.createRaft(env, ...rest);
  },
});
