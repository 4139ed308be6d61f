import { defineMutant } from '#kit/mutant';
import type { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { append } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A new leader appends a no-op entry that was never proposed.',
  killers: ['3b-agreement'],
  rule: 'log-holds-proposals',
});

class Mutant extends RaftServer {
  protected override becomeLeader(): Leadership {
    this.log = append(this.log, [{ term: this.currentTerm, command: null }]);
    this.persist();
    return super.becomeLeader();
  }
}

export const start = startWithServer(Mutant);
