import { defineMutant } from '#kit/mutant';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'A leader answers a read without checking that it is still the leader.',
  killers: ['3e-deposed-reader'],
  rule: 'read-is-fresh',
});

class Mutant extends TransferableLeadership {
  override confirmLeadership(): Promise<boolean> {
    return Promise.resolve(true);
  }
}

export const start = startWithLeadership(Mutant);
