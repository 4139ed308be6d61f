import { defineMutant } from '#kit/mutant';
import type {
  RaftCells,
  RequestVoteArgs,
  RequestVoteReply,
} from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A voter saves its vote only after sending its reply.',
  killers: ['3a-torn-vote'],
  rule: 'vote-durable',
});

class Mutant extends RaftServer {
  #answering = false;

  protected override onRequestVote(args: RequestVoteArgs): RequestVoteReply {
    this.#answering = true;
    const reply = super.onRequestVote(args);
    this.#answering = false;
    this.env.spawn('save', async () => {
      await this.env.sleep(1);
      this.persist();
    });
    return reply;
  }

  protected override persist(more?: Partial<RaftCells>): void {
    const { votedFor } = this;
    if (this.#answering) this.votedFor = this.saved.votedFor;
    super.persist(more);
    this.votedFor = votedFor;
  }
}

export const start = startWithServer(Mutant);
