import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { MembershipServer } from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake: 'A follower that installs a snapshot keeps using its previous configuration.',
  killers: ['3e-remembers'],
  rule: 'counts-by-newest',
});

class Mutant extends MembershipServer {
  protected override install(snapshot: Snapshot): void {
    const { base } = this;
    super.install(snapshot);
    this.base = base;
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
