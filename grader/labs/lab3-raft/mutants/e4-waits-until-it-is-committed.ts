import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import {
  MembershipServer,
  type IndexedConfiguration,
} from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake: "A server doesn't use a new configuration until it is committed.",
  killers: ['3e-grows'],
  rule: 'counts-by-newest',
});

class Mutant extends MembershipServer {
  override get configuration(): IndexedConfiguration {
    return this.configurationAt(this.commitIndex);
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
