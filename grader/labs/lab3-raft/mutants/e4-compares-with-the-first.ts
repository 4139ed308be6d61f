import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { NodeId } from '#harness';
import { differByOneServer, MembershipServer } from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake:
    'A leader refuses a change that differs from the initial configuration by more than one ' +
    'server.',
  killers: ['3e-grows'],
  rule: 'accepts-permitted-change',
});

class Mutant extends MembershipServer {
  protected override mayChange(servers: readonly NodeId[]): boolean {
    return super.mayChange(servers) && differByOneServer(this.servers, servers);
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
