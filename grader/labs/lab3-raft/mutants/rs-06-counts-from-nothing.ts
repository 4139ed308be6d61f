import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A restarted server sets `commitIndex` and `lastApplied` to 0, even if it has a snapshot.',
  killers: ['3d-restart-twice'],
  rule: 'no-throw',
});

class Mutant extends RaftServer {
  override start(): this {
    this.commitIndex = 0;
    this.lastApplied = 0;
    return super.start();
  }
}

export const start = startWithServer(Mutant);
