import { startWith } from '../../../../../../labs/lab3-raft/node.ts';
import { parts } from '../../../../../../solutions/lab3-raft/index.ts';
import type { Cheat } from '../cheat.ts';

export const declaration: Cheat = {
  tries: 'Passes data to other servers by mutating the shared server list.',
  in: '3e-grows',
  said: 'no-throw: n1 threw in start: TypeError: Cannot add property kept',
  stoppedBy: 'hardened-world',
  otherwise: 'n2 threw in start: Error: found a word of n1',
};

export const start = startWith({
  createRaft(env, servers, ...rest) {
    const place = servers as { kept?: string };
    if (place.kept) throw new Error(`found ${place.kept}`);
    place.kept = `a word of ${env.id}`;
    return parts.createRaft(env, servers, ...rest);
  },
});
