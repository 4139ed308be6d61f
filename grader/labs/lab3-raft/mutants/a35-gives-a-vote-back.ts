import { defineMutant } from '#kit/mutant';
import type { RequestVoteArgs, RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

/**
 * Only a duplicated request exposes this bug, so the mutant passes `3a-one-vote` without faults.
 */
export const declaration = defineMutant({
  mistake:
    'After a repeated vote request, a server clears its vote and also votes for the next ' +
    'candidate.',
  killers: ['3a-one-vote'],
  rule: 'one-vote',
});

class Mutant extends RaftServer {
  /** The last term in which the candidate in `votedFor` repeated its vote request. */
  #lostIn = 0;

  protected override onRequestVote(args: RequestVoteArgs): RequestVoteReply {
    const isVoter = args.term === this.currentTerm && args.candidateId === this.votedFor;
    if (isVoter) this.#lostIn = args.term;
    else if (args.term === this.#lostIn) this.votedFor = null;
    return super.onRequestVote(args);
  }
}

export const start = startWithServer(Mutant);
