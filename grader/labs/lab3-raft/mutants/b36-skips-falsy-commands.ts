import { defineMutant } from '#kit/mutant';
import type { Command, Proposed } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: '`propose` treats a falsy command as missing.',
  killers: ['3b-swarm'],
  rule: 'accepts-proposals',
});

class Mutant extends RaftServer {
  override propose(command: Command): Proposed | undefined {
    return command ? super.propose(command) : undefined;
  }
}

export const start = startWithServer(Mutant);
