import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, Index } from '../../../../labs/lab3-raft/types.ts';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'A leader omits the entries from a message that would be larger than 256 KB.',
  killers: ['3b-away'],
  rule: 'makes-progress',
});

class Mutant extends TransferableLeadership {
  protected override appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
    const args = super.appendEntriesArgs(nextIndex);
    return JSON.stringify(args).length > 256_000 ? { ...args, entries: [] } : args;
  }
}

export const start = startWithLeadership(Mutant);
