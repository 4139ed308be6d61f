import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { MembershipServer } from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake:
    'A leader validates a membership change by the number of servers, ignoring which servers ' +
    'they are.',
  killers: ['3e-grows'],
  rule: 'one-change-at-a-time',
});

class Mutant extends MembershipServer {
  protected override mayChange(servers: readonly NodeId[]): boolean {
    const more = servers.length - this.configuration.servers.length;
    return (
      Math.abs(more) === 1 &&
      this.isConfigurationCommitted() &&
      this.hasCommittedIn(this.currentTerm)
    );
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
