import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'A leader sends `TimeoutNow` only once its whole log is committed.',
  killers: ['3e-hand-over'],
  rule: 'hands-over',
});

class Mutant extends TransferableLeadership {
  protected override hasCaughtUp(successor: NodeId): boolean {
    const { commitIndex, log } = this.server;
    return super.hasCaughtUp(successor) && commitIndex === lastIndex(log);
  }
}

export const start = startWithLeadership(Mutant);
