import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A restarted server forgets the index at which its trimmed log starts.',
  killers: ['3d-restart-twice'],
  rule: 'restores-from-disk',
});

class Mutant extends RaftServer {
  override start(): this {
    this.log = { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: this.log.entries };
    return super.start();
  }
}

export const start = startWithServer(Mutant);
