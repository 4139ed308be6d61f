import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After accepting entries, a follower assumes that its whole log matches the leader.',
  killers: ['3b-commit-what-agrees'],
  rule: 'commit-min',
});

class Mutant extends RaftServer {
  protected override onAppendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    const reply = super.onAppendEntries(args);
    const index = Math.min(args.leaderCommit, lastIndex(this.log));
    if (reply.success && args.entries.length > 0 && index > this.commitIndex) this.commitTo(index);
    return reply;
  }
}

export const start = startWithServer(Mutant);
