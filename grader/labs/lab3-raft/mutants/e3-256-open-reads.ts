import { defineMutant } from '#kit/mutant';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'A leader refuses a read if 256 other reads are awaiting confirmation.',
  killers: ['3e-new-reader'],
  rule: 'read-is-answered',
});

class Mutant extends TransferableLeadership {
  #open = 0;

  override async confirmLeadership(): Promise<boolean> {
    if (this.#open >= 256) return false;
    this.#open++;
    return super.confirmLeadership().finally(() => this.#open--);
  }
}

export const start = startWithLeadership(Mutant);
