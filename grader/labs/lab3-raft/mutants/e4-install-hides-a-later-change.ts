import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { Index, Snapshot } from '../../../../labs/lab3-raft/types.ts';
import {
  MembershipServer,
  type IndexedConfiguration,
} from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake:
    "A follower uses the configuration in a leader's snapshot, even if its log has a newer one.",
  killers: ['3e-remembers'],
  rule: 'counts-by-newest',
});

class Mutant extends MembershipServer {
  /** The end of the log when the last snapshot was installed. */
  #installedAt: Index = 0;

  override get configuration(): IndexedConfiguration {
    const newest = super.configuration;
    return newest.index <= this.#installedAt ? this.base : newest;
  }

  protected override install(snapshot: Snapshot): void {
    super.install(snapshot);
    this.#installedAt = this.logEnd.lastLogIndex;
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
