import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower that applies from a loop commits up to the end of its own log.',
  killers: ['3b-commit-what-agrees', '3b-any-history'],
  rule: 'commit-min',
});

/** The next message usually repairs the log before the loop wakes up. */
class Mutant extends RaftServer {
  override start(): this {
    this.env.spawn('apply', async () => {
      for (;;) {
        await this.env.sleep(401);
        super.applyCommitted();
      }
    });
    return super.start();
  }

  protected override applyCommitted(): void {}

  protected override onAppendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    const reply = super.onAppendEntries(args);
    const index = Math.min(args.leaderCommit, lastIndex(this.log));
    if (reply.success && index > this.commitIndex) this.commitTo(index);
    return reply;
  }
}

export const start = startWithServer(Mutant);
