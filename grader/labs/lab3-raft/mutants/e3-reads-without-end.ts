import { defineMutant } from '#kit/mutant';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'A leader waits forever for a majority to confirm a read.',
  killers: ['3e-deposed-reader'],
  rule: 'read-ends',
});

class Mutant extends TransferableLeadership {
  protected override async waitForTimeout(): Promise<boolean> {
    await this.server.env.sleep(Infinity);
    return false;
  }
}

export const start = startWithLeadership(Mutant);
