import { defineMutant } from '#kit/mutant';
import { emptyLog } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A restarted server loads nothing from its disk.',
  killers: ['3c-all-crash', '3a-new-life'],
  rule: 'restores-from-disk',
});

class Mutant extends RaftServer {
  override start(): this {
    this.currentTerm = 0;
    this.votedFor = null;
    this.log = emptyLog;
    return super.start();
  }
}

export const start = startWithServer(Mutant);
