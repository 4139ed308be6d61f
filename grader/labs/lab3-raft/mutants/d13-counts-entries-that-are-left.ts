import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import type { LogEnd } from '../../../../solutions/lab3-raft/votes.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server uses the number of entries left in its trimmed log as its last index.',
  killers: ['3d-edge'],
  rule: 'candidate-log',
});

class Mutant extends RaftServer {
  protected override get logEnd(): LogEnd {
    return { ...super.logEnd, lastLogIndex: this.log.entries.length };
  }
}

export const start = startWithServer(Mutant);
