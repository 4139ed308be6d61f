import { defineMutant } from '#kit/mutant';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A restarted server treats all entries on its disk as committed.',
  killers: ['3c-churn'],
  rule: 'apply-committed',
});

class Mutant extends RaftServer {
  override start(): this {
    this.commitIndex = lastIndex(this.log);
    this.applyCommitted();
    return super.start();
  }
}

export const start = startWithServer(Mutant);
