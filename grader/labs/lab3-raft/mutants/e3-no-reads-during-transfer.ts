import { defineMutant } from '#kit/mutant';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'During a leadership transfer, a leader refuses reads as well as proposals.',
  killers: ['3e-swarm'],
  rule: 'read-is-answered',
});

class Mutant extends TransferableLeadership {
  override async confirmLeadership(): Promise<boolean> {
    return !this.isTransferring && super.confirmLeadership();
  }
}

export const start = startWithLeadership(Mutant);
