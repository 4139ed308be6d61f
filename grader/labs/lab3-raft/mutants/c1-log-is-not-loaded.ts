import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A restarted server does not load its log.',
  killers: ['3c-all-crash'],
  rule: 'restores-from-disk',
});

class Mutant extends RaftServer {
  override start(): this {
    this.log = { ...this.log, entries: [] };
    return super.start();
  }
}

export const start = startWithServer(Mutant);
