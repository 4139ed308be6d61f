import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { Command, Proposed } from '../../../../labs/lab3-raft/types.ts';
import { MembershipServer } from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake: 'A leader refuses commands while the cluster has only two members.',
  killers: ['3e-members-chase'],
  rule: 'cluster-recovers',
});

class Mutant extends MembershipServer {
  override propose(command: Command): Proposed | undefined {
    const isRefused = typeof command === 'string' && this.configuration.servers.length === 2;
    return isRefused ? undefined : super.propose(command);
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
