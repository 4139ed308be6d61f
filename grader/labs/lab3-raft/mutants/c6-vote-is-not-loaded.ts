import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A restarted server loads its term, but not its vote.',
  killers: ['3a-new-life'],
  rule: 'restores-from-disk',
});

class Mutant extends RaftServer {
  override start(): this {
    this.votedFor = null;
    return super.start();
  }
}

export const start = startWithServer(Mutant);
