import { defineMutant } from '#kit/mutant';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server skips a save if the last one was less than 10 ms ago.',
  killers: ['3c-triggered'],
  rule: 'ack-durable',
  curedByWaits: { message: 'The delay keeps the saves on a follower more than 10 ms apart.' },
});

class Mutant extends RaftServer {
  #last = -Infinity;

  protected override persist(more: Partial<RaftCells> = {}): void {
    if (this.env.now() - this.#last < 10 && !more.snapshot) return;
    super.persist(more);
    this.#last = this.env.now();
  }
}

export const start = startWithServer(Mutant);
