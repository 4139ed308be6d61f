import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { MAX_ENTRIES } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { entriesFrom } from '../../../../solutions/lab3-raft/log.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader counts entries as replicated as soon as it has sent them.',
  killers: ['3b-no-majority'],
  rule: 'commit-majority',
});

class Leads extends Leadership {
  protected override sendTo(peer: NodeId): void {
    super.sendTo(peer);
    const follower = this.followers.get(peer);
    if (!follower) return;
    const { nextIndex } = follower.progress;
    const sent = entriesFrom(this.server.log, nextIndex, MAX_ENTRIES).length;
    follower.progress = { nextIndex, matchIndex: nextIndex + sent - 1 };
  }
}

export const start = startWithLeader(Leads);
