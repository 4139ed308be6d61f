import { defineMutant } from '#kit/mutant';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import { termAt } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A follower commits only entries from the current term, a restriction meant for leaders.',
  killers: ['3b-back-up'],
  rule: 'makes-progress',
});

class Mutant extends RaftServer {
  override commitTo(index: Index): void {
    if (termAt(this.log, index) === this.currentTerm) super.commitTo(index);
  }
}

export const start = startWithServer(Mutant);
