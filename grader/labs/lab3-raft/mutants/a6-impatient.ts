import { defineMutant } from '#kit/mutant';
import { ELECTION_TIMEOUT_MIN, ELECTION_TIMEOUT_MAX } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server uses election timeouts of 25 to 50 ms, as short as the heartbeat interval.',
  killers: ['3a-lost-votes', '3a-quiet-leader'],
  rule: 'election-timeout',
});

class Mutant extends RaftServer {
  protected override resetElectionTimer(): void {
    const spread = ELECTION_TIMEOUT_MAX - ELECTION_TIMEOUT_MIN;
    const timeout = (ELECTION_TIMEOUT_MIN + this.env.random() * spread) / 10;
    this.electionDeadline = this.env.now() + timeout;
  }
}

export const start = startWithServer(Mutant);
