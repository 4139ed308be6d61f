import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower reads its log before an `await`, and appends to that stale copy afterward.',
  killers: ['3b-any-history'],
  rule: 'truncate-on-conflict',
});

class Mutant extends RaftServer {
  override start(): this {
    super.start();
    this.env.rpc.handle('AppendEntries', (args) => this.afterAWhile(args));
    return this;
  }

  protected async afterAWhile(args: AppendEntriesArgs): Promise<AppendEntriesReply> {
    const { log } = this;
    await this.env.sleep(2);
    if (args.entries.length > 0 && args.term === this.currentTerm) this.log = log;
    return this.onAppendEntries(args);
  }
}

export const start = startWithServer(Mutant);
