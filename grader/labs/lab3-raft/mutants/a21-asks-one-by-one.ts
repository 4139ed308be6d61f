import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { RequestVoteArgs } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate requests votes one server at a time, waiting for each reply.',
  killers: ['3c-last-command'],
  rule: 'elects-a-leader',
});

class Mutant extends RaftServer {
  #turn: Promise<void> = Promise.resolve();

  protected override becomeCandidate(): void {
    this.#turn = Promise.resolve();
    super.becomeCandidate();
  }

  protected override requestVote(peer: NodeId, args: RequestVoteArgs): Promise<void> {
    this.#turn = this.#after(this.#turn, peer, args);
    return this.#turn;
  }

  async #after(before: Promise<void>, peer: NodeId, args: RequestVoteArgs): Promise<void> {
    await before;
    if (this.votes && this.currentTerm === args.term) await super.requestVote(peer, args);
  }
}

export const start = startWithServer(Mutant);
