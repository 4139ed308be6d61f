import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

export const declaration = defineMutant({
  mistake: 'A read on a new leader waits, however long, for an entry of its term to commit.',
  killers: ['3e-new-reader'],
  rule: 'read-ends',
});

class Mutant extends ChallengeServer {
  override async readIndex(): Promise<Index | undefined> {
    while (this.leadership && !this.mayRead(this.leadership.term)) await this.env.sleep(20);
    return super.readIndex();
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
