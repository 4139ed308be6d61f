import { defineMutant } from '#kit/mutant';
import type { RequestVoteArgs, RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';
import { cutFrom } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A voter compares the candidate's log with only the committed part of its own log.",
  killers: ['3b-shorter-history'],
  rule: 'up-to-date',
});

class Mutant extends RaftServer {
  protected override onRequestVote(args: RequestVoteArgs): RequestVoteReply {
    const { log } = this;
    this.log = cutFrom(log, this.commitIndex + 1);
    const own = this.logEnd;
    this.log = log;
    const better = this.decisions.isUpToDate(args, own);
    return super.onRequestVote(better ? { ...args, lastLogTerm: Infinity } : args);
  }
}

export const start = startWithServer(Mutant);
