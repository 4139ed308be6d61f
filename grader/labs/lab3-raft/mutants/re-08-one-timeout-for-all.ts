import { defineMutant } from '#kit/mutant';
import { ELECTION_TIMEOUT_MIN } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'All servers always use the same election timeout.',
  killers: ['3a-split-votes'],
  rule: 'elects-a-leader',
});

class Mutant extends RaftServer {
  protected override resetElectionTimer(): void {
    this.electionDeadline = this.env.now() + ELECTION_TIMEOUT_MIN;
  }
}

export const start = startWithServer(Mutant);
