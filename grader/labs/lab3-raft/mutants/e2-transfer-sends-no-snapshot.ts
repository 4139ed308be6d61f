import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'During a leadership transfer, a leader sends entries but no snapshot.',
  killers: ['3e-hand-over'],
  rule: 'hands-over',
});

class Mutant extends TransferableLeadership {
  protected override sendTo(peer: NodeId): void {
    const nextIndex = this.followers.get(peer)?.progress.nextIndex ?? Infinity;
    if (!this.isTransferring || !this.isTrimmed(nextIndex)) super.sendTo(peer);
  }
}

export const start = startWithLeadership(Mutant);
