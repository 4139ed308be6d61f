import { defineMutant } from '#kit/mutant';
import type { Command, Proposed, RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader does not save the commands that it appends.',
  killers: ['3c-churn'],
  rule: 'commit-self-durable',
});

class Mutant extends RaftServer {
  #proposing = false;

  override propose(command: Command): Proposed | undefined {
    this.#proposing = true;
    const proposed = super.propose(command);
    this.#proposing = false;
    return proposed;
  }

  protected override persist(more?: Partial<RaftCells>): void {
    if (this.#proposing) this.saved = { ...this.saved, log: this.log };
    super.persist(more);
  }
}

export const start = startWithServer(Mutant);
