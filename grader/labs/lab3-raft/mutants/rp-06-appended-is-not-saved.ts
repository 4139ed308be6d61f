import { defineMutant } from '#kit/mutant';
import type {
  AppendEntriesArgs,
  AppendEntriesReply,
  RaftCells,
} from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower acknowledges entries without saving them.',
  killers: ['3b-first-entries'],
  rule: 'ack-durable',
});

class Mutant extends RaftServer {
  #appending = false;

  protected override onAppendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    this.#appending = true;
    const reply = super.onAppendEntries(args);
    this.#appending = false;
    return reply;
  }

  protected override persist(more?: Partial<RaftCells>): void {
    if (this.#appending) this.saved = { ...this.saved, log: this.log };
    super.persist(more);
  }
}

export const start = startWithServer(Mutant);
