import { defineMutant } from '#kit/mutant';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader tries to send the last entry of its snapshot, which it no longer has.',
  killers: ['3d-install'],
  rule: 'no-throw',
});

class Leads extends Leadership {
  protected override isTrimmed(index: Index): boolean {
    return index < this.server.log.lastIncludedIndex;
  }
}

class Mutant extends RaftServer {
  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new Leads(this));
  }
}

export const start = startWithServer(Mutant);
