import { defineMutant } from '#kit/mutant';
import type { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader starts an additional heartbeat loop for each extra vote that arrives.',
  killers: ['3a-quiet-leader'],
  rule: 'few-messages',
});

class Mutant extends RaftServer {
  #leaderships: Leadership[] = [];

  /** Bug: keeps the votes after winning, so each further vote makes the server leader again. */
  protected override countVotes(): void {
    const { votes } = this;
    super.countVotes();
    if (this.leadership) this.votes = votes;
  }

  protected override becomeLeader(): Leadership {
    const leadership = super.becomeLeader();
    this.#leaderships.push(leadership);
    return leadership;
  }

  protected override stepDown(): void {
    for (const one of this.#leaderships) one.end();
    super.stepDown();
  }
}

export const start = startWithServer(Mutant);
