import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower ignores `leaderCommit` in messages without entries.',
  killers: ['3b-agreement'],
  rule: 'makes-progress',
});

class Mutant extends RaftServer {
  protected override onAppendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    const leaderCommit = args.entries.length === 0 ? 0 : args.leaderCommit;
    return super.onAppendEntries({ ...args, leaderCommit });
  }
}

export const start = startWithServer(Mutant);
