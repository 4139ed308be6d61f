import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import { MembershipServer } from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake: 'A leader that is removing itself steps down as soon as any entry is committed.',
  killers: ['3e-leader-leaves'],
  rule: 'leads-until-removed',
});

class Mutant extends MembershipServer {
  override commitTo(index: Index): void {
    const before = this.commitIndex;
    super.commitTo(index);
    if (this.commitIndex > before && !this.isMember) this.stepDown();
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
