import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, Index } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader also sends the ten entries before `nextIndex`.',
  killers: ['3b-each-command-once', '3b-late-answers'],
  rule: 'few-bytes',
});

class Leads extends Leadership {
  protected override appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
    const { lastIncludedIndex } = this.server.log;
    return super.appendEntriesArgs(Math.max(lastIncludedIndex + 1, nextIndex - 10));
  }
}

export const start = startWithLeader(Leads);
