import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { differByOneServer, MembershipServer } from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake: 'A leader accepts a membership change that is identical to the current configuration.',
  killers: ['3e-grows'],
  rule: 'one-change-at-a-time',
});

class Mutant extends MembershipServer {
  protected override mayChange(servers: readonly NodeId[]): boolean {
    const own = this.configuration.servers;
    const same = !differByOneServer(own, servers) && own.join() === servers.join();
    return super.mayChange(servers) || (same && this.isConfigurationCommitted());
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
