import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader adopts a newer term, but does not step down.',
  killers: ['3a-old-leader'],
  rule: 'step-down',
});

class Mutant extends RaftServer {
  protected override stepDown(): void {
    this.votes = undefined;
  }
}

export const start = startWithServer(Mutant);
