import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'A leader sends `TimeoutNow` as soon as its successor has the committed entries.',
  killers: ['3e-hand-over'],
  rule: 'hands-over',
});

class Mutant extends TransferableLeadership {
  protected override hasCaughtUp(successor: NodeId): boolean {
    return (this.followers.get(successor)?.progress.matchIndex ?? 0) >= this.server.commitIndex;
  }
}

export const start = startWithLeadership(Mutant);
