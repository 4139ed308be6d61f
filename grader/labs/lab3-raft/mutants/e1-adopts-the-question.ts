import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { RequestVoteArgs, RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

export const declaration = defineMutant({
  mistake: 'A server adopts the term in a pre-vote request.',
  killers: ['3e-comes-back'],
  rule: 'pre-vote-changes-nothing',
});

class Mutant extends ChallengeServer {
  protected override onPreVote(args: RequestVoteArgs): RequestVoteReply {
    const answer = super.onPreVote(args);
    this.observeReplyTerm(args.term);
    return { ...answer, term: this.currentTerm };
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
