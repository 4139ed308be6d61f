import { defineMutant } from '#kit/mutant';
import type { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { cutFrom } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A new leader removes all entries beyond its `commitIndex`.',
  killers: ['3b-rejoin'],
  rule: 'truncate-on-conflict',
});

class Mutant extends RaftServer {
  protected override becomeLeader(): Leadership {
    this.log = cutFrom(this.log, this.commitIndex + 1);
    this.persist();
    return super.becomeLeader();
  }
}

export const start = startWithServer(Mutant);
