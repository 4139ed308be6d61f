import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { NodeId } from '#harness';
import { differByOneServer, MembershipServer } from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake: 'A leader starts a membership change before the previous one is committed.',
  killers: ['3e-grows'],
  rule: 'one-change-at-a-time',
});

class Mutant extends MembershipServer {
  protected override mayChange(servers: readonly NodeId[]): boolean {
    const { configuration, currentTerm } = this;
    return differByOneServer(configuration.servers, servers) && this.hasCommittedIn(currentTerm);
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
