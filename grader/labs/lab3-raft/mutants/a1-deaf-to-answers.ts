import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server ignores newer terms in replies.',
  killers: ['3a-newer-term'],
  rule: 'step-down',
});

class Mutant extends RaftServer {
  override observeReplyTerm(): void {}
}

export const start = startWithServer(Mutant);
