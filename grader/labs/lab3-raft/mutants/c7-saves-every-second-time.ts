import { defineMutant } from '#kit/mutant';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server skips every other save.',
  killers: ['3a-swarm'],
  rule: 'term-durable',
});

class Mutant extends RaftServer {
  #even = false;

  protected override persist(more?: Partial<RaftCells>): void {
    this.#even = !this.#even;
    if (this.#even || more) super.persist(more);
  }
}

export const start = startWithServer(Mutant);
