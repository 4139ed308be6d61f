import { defineMutant } from '#kit/mutant';
import type { Term } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A leader doesn't check that it is still the leader when a reply arrives.",
  killers: ['3b-delay-bounded'],
  rule: 'step-down',
});

class Leads extends Leadership {
  protected override isStillLeading(term: Term): boolean {
    this.server.observeReplyTerm(term);
    return true;
  }
}

export const start = startWithLeader(Leads);
