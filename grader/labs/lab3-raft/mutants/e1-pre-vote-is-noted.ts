import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { RequestVoteArgs, RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

export const declaration = defineMutant({
  mistake: "A server that hasn't voted records a granted pre-vote as its real vote.",
  killers: ['3e-only-a-question'],
  rule: 'pre-vote-changes-nothing',
});

class Mutant extends ChallengeServer {
  protected override onPreVote(args: RequestVoteArgs): RequestVoteReply {
    const reply = super.onPreVote(args);
    if (reply.voteGranted) this.votedFor ??= args.candidateId;
    return reply;
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
