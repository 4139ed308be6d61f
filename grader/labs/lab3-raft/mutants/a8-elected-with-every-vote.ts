import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A leader reruns its become-leader code for each extra vote, without stopping the ' +
    'earlier tasks.',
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
