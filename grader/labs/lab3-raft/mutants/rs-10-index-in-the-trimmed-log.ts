import { defineMutant } from '#kit/mutant';
import type { Command, Proposed } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a snapshot, `propose` returns an index that ignores the discarded entries.',
  killers: ['3d-trim'],
  rule: 'propose-index',
});

class Mutant extends RaftServer {
  override propose(command: Command): Proposed | undefined {
    const proposed = super.propose(command);
    return proposed && { ...proposed, index: this.log.entries.length };
  }
}

export const start = startWithServer(Mutant);
