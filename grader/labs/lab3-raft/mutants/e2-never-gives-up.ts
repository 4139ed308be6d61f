import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: "A leader waits forever for a successor that doesn't take over.",
  killers: ['3e-no-successor'],
  rule: 'leads-on-after-failed-transfer',
});

class Mutant extends TransferableLeadership {
  override async transferTo(successor: NodeId): Promise<void> {
    this.successor = successor;
    this.sendTimeoutNowIfReady();
  }
}

export const start = startWithLeadership(Mutant);
