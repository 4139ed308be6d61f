import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import { MembershipServer } from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake: 'readIndex returns the index before the last committed entry.',
  killers: ['3e-deposed-reader', '3e-new-reader'],
  rule: 'read-is-fresh',
});

class Mutant extends MembershipServer {
  override async readIndex(): Promise<Index | undefined> {
    const index = await super.readIndex();
    return index === undefined ? undefined : index - 1;
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
