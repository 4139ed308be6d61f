import { defineMutant } from '#kit/mutant';
import { termAt } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import type { LogEnd } from '../../../../solutions/lab3-raft/votes.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate reports its last committed entry instead of the last entry in its log.',
  killers: ['3b-no-majority'],
  rule: 'candidate-log',
});

class Mutant extends RaftServer {
  #standing = false;

  protected override becomeCandidate(): void {
    this.#standing = true;
    super.becomeCandidate();
    this.#standing = false;
  }

  protected override get logEnd(): LogEnd {
    if (!this.#standing) return super.logEnd;
    const lastLogTerm = termAt(this.log, this.commitIndex) ?? 0;
    return { lastLogIndex: this.commitIndex, lastLogTerm };
  }
}

export const start = startWithServer(Mutant);
