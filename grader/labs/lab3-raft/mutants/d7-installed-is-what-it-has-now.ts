import { defineMutant } from '#kit/mutant';
import type { InstallSnapshotArgs } from '../../../../labs/lab3-raft/types.ts';
import { Leadership, type Follower } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader treats the reply to an older snapshot as confirming its newest snapshot.',
  killers: ['3d-late-answer'],
  rule: 'next-index-backs-off',
});

class Leads extends Leadership {
  protected override handleInstallReply(follower: Follower, args: InstallSnapshotArgs): void {
    const { lastIncludedIndex } = this.server.log;
    super.handleInstallReply(follower, { ...args, lastIncludedIndex });
  }
}

export const start = startWithLeader(Leads);
