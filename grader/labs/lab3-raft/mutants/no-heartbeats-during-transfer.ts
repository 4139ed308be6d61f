import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'During a leadership transfer, a leader sends heartbeats only to its successor.',
  killers: ['3e-no-successor'],
  rule: 'sends-heartbeats',
});

class Mutant extends TransferableLeadership {
  protected override sendTo(peer: NodeId): void {
    if (!this.isTransferring || peer === this.successor) super.sendTo(peer);
  }
}

export const start = startWithLeadership(Mutant);
