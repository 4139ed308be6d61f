import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A leader starts another leadership with each further vote, and does not end the earlier ones.',
  killers: ['3a-old-leader'],
  rule: 'step-down',
});

class Mutant extends RaftServer {
  protected override countVotes(): void {
    const { votes, decisions, peers } = this;
    if (!votes || !decisions.isMajority(votes.size, peers.length + 1)) return;
    this.leadership = this.becomeLeader();
  }
}

export const start = startWithServer(Mutant);
