import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { RequestVoteArgs, RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';
import { MembershipServer } from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake: 'A server refuses pre-votes if it is not in its own configuration.',
  killers: ['3e-strangers'],
  rule: 'elects-a-leader',
});

class Mutant extends MembershipServer {
  protected override onPreVote(args: RequestVoteArgs): RequestVoteReply {
    return this.isMember ? super.onPreVote(args) : { term: this.currentTerm, voteGranted: false };
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
