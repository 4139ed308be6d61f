import { defineMutant } from '#kit/mutant';
import type { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A new leader sets its `commitIndex` back to 0.',
  killers: ['3b-one-down'],
  rule: 'tells-commit-index',
});

class Mutant extends RaftServer {
  protected override becomeLeader(): Leadership {
    this.commitIndex = this.log.lastIncludedIndex;
    return super.becomeLeader();
  }
}

export const start = startWithServer(Mutant);
