import { defineMutant } from '#kit/mutant';
import { ELECTION_TIMEOUT_MAX, ELECTION_TIMEOUT_MIN } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server picks its election timeout only once, at startup.',
  killers: ['3a-lost-votes'],
  rule: 'election-timeout',
});

class Mutant extends RaftServer {
  #timeout = 0;

  protected override resetElectionTimer(): void {
    const spread = ELECTION_TIMEOUT_MAX - ELECTION_TIMEOUT_MIN;
    this.#timeout ||= ELECTION_TIMEOUT_MIN + this.env.random() * spread;
    this.electionDeadline = this.env.now() + this.#timeout;
  }
}

export const start = startWithServer(Mutant);
