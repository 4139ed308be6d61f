import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, Index } from '../../../../labs/lab3-raft/types.ts';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'A leader sends no entries to a follower that is more than 1,000 entries behind.',
  killers: ['3b-away'],
  rule: 'makes-progress',
});

class Mutant extends TransferableLeadership {
  protected override appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
    const args = super.appendEntriesArgs(nextIndex);
    return lastIndex(this.server.log) - nextIndex >= 1000 ? { ...args, entries: [] } : args;
  }
}

export const start = startWithLeadership(Mutant);
