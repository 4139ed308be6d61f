import { defineMutant } from '#kit/mutant';
import { cutFrom } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A deposed leader removes all entries beyond its `commitIndex`.',
  killers: ['3b-rejoin'],
  rule: 'truncate-on-conflict',
});

class Mutant extends RaftServer {
  protected override stepDown(): void {
    if (this.leadership) this.log = cutFrom(this.log, this.commitIndex + 1);
    super.stepDown();
  }
}

export const start = startWithServer(Mutant);
