import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower accepts every heartbeat without checking its log.',
  killers: ['3b-divergent-heartbeat'],
  rule: 'consistency-check',
});

class Mutant extends RaftServer {
  protected override onAppendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    const reply = super.onAppendEntries(args);
    if (args.entries.length > 0 || args.term < this.currentTerm) return reply;
    return { term: this.currentTerm, success: true };
  }
}

export const start = startWithServer(Mutant);
