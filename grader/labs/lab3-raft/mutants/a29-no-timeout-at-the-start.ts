import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server starts an election immediately at startup.',
  killers: ['3a-lost-votes'],
  rule: 'election-timeout',
  curedByWaits: { start: 'The startup delay acts as the first election timeout.' },
});

class Mutant extends RaftServer {
  #started = false;

  protected override resetElectionTimer(): void {
    if (this.#started) super.resetElectionTimer();
    this.#started = true;
  }
}

export const start = startWithServer(Mutant);
