import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import type { LogEnd } from '../../../../solutions/lab3-raft/votes.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server treats its log as empty if a snapshot covers all its entries.',
  killers: ['3d-edge'],
  rule: 'candidate-log',
});

class Mutant extends RaftServer {
  protected override get logEnd(): LogEnd {
    return this.log.entries.length > 0 ? super.logEnd : { lastLogIndex: 0, lastLogTerm: 0 };
  }
}

export const start = startWithServer(Mutant);
