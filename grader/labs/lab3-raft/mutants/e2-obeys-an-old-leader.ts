import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { TimeoutNowArgs, TimeoutNowReply } from '../../../../labs/lab3-raft/types.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

export const declaration = defineMutant({
  mistake: 'A server starts an election on any TimeoutNow, even one from an older term.',
  killers: ['3e-hand-over'],
  rule: 'election-timeout',
});

class Mutant extends ChallengeServer {
  protected override onTimeoutNow(args: TimeoutNowArgs): TimeoutNowReply {
    return super.onTimeoutNow({ ...args, term: Math.max(args.term, this.currentTerm) });
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
