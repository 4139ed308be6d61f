import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, Index } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader sends a lagging follower nothing but heartbeats until the next proposal.',
  killers: ['3b-away'],
  rule: 'makes-progress',
});

class Leads extends Leadership {
  protected override appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
    const args = super.appendEntriesArgs(nextIndex);
    return args.leaderCommit < lastIndex(this.server.log) ? args : { ...args, entries: [] };
  }
}

export const start = startWithLeader(Leads);
