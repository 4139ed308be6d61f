import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { Snapshot } from '../../../../labs/lab3-raft/types.ts';
import {
  MembershipServer,
  type IndexedConfiguration,
} from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake:
    'A follower still uses a configuration after a snapshot has replaced the log that had it.',
  killers: ['3e-cut-off'],
  rule: 'counts-by-newest',
});

class Mutant extends MembershipServer {
  #cached: IndexedConfiguration | undefined;

  override get configuration(): IndexedConfiguration {
    const newest = super.configuration;
    return this.#cached && this.#cached.index > newest.index ? this.#cached : newest;
  }

  protected override install(snapshot: Snapshot): void {
    this.#cached = this.configuration;
    super.install(snapshot);
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
