import { defineMutant } from '#kit/mutant';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import { startWithLeader } from './shared/start-with.ts';
import { UncheckedLeadership } from './shared/unchecked-leadership.ts';

export const declaration = defineMutant({
  mistake: "A leader uses term 0 for the entry just before its snapshot's last entry.",
  killers: ['3d-install'],
  rule: 'names-own-entry',
});

class Leads extends UncheckedLeadership {
  protected override isTrimmed(index: Index): boolean {
    return index < this.server.log.lastIncludedIndex;
  }
}

export const start = startWithLeader(Leads);
