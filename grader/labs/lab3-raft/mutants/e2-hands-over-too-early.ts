import { defineMutant } from '#kit/mutant';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'A leader sends `TimeoutNow` before its successor has all entries.',
  killers: ['3e-hand-over'],
  rule: 'hands-over',
});

class Mutant extends TransferableLeadership {
  protected override hasCaughtUp(): boolean {
    return true;
  }
}

export const start = startWithLeadership(Mutant);
