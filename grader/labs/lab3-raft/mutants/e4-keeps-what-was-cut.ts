import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import {
  MembershipServer,
  type IndexedConfiguration,
} from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake: 'A server still uses a configuration after its entry was truncated.',
  killers: ['3e-cut-off'],
  rule: 'counts-by-newest',
});

class Mutant extends MembershipServer {
  #last: IndexedConfiguration | undefined;

  override get configuration(): IndexedConfiguration {
    const newest = super.configuration;
    if (newest.index >= (this.#last?.index ?? 0)) this.#last = newest;
    return this.#last ?? newest;
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
