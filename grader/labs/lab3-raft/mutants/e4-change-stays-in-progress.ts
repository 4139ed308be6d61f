import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { NodeId } from '#harness';
import type { Index, Proposed } from '../../../../labs/lab3-raft/types.ts';
import { MembershipServer } from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake:
    'A server considers its change to be in progress until it commits, even if it was truncated.',
  killers: ['3e-cut-off'],
  rule: 'accepts-permitted-change',
});

class Mutant extends MembershipServer {
  /** The configuration that was in effect when this server last accepted a change. */
  #changedFrom: Index | undefined;

  override changeServers(servers: readonly NodeId[]): Proposed | undefined {
    const { index } = this.configurationAt(this.commitIndex);
    if (index === this.#changedFrom) return undefined;
    const proposed = super.changeServers(servers);
    if (proposed) this.#changedFrom = index;
    return proposed;
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
