import { defineMutant } from '#kit/mutant';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'A leader still accepts proposals during a leadership transfer.',
  killers: ['3e-no-successor'],
  rule: 'pauses-during-transfer',
});

class Mutant extends TransferableLeadership {
  override get isTransferring(): boolean {
    return false;
  }
}

export const start = startWithLeadership(Mutant);
