import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { MembershipServer } from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake: 'A leader accepts any membership change, even one that affects several servers.',
  killers: ['3e-grows'],
  rule: 'one-change-at-a-time',
});

class Mutant extends MembershipServer {
  protected override mayChange(): boolean {
    return this.isConfigurationCommitted() && this.hasCommittedIn(this.currentTerm);
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
