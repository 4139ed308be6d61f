import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import type { InstallSnapshotArgs } from '../../../../labs/lab3-raft/types.ts';
import { Leadership, type Follower } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A leader never resends a lost snapshot, and sends only heartbeats while it waits for ' +
    'the reply.',
  killers: ['3d-long-outage'],
  rule: 'makes-progress',
});

class Patient extends Leadership {
  readonly #installing = new Set<Follower>();

  protected override sendTo(peer: NodeId): void {
    const { env, log } = this.server;
    const follower = this.followers.get(peer);
    if (!follower || !this.isTrimmed(follower.progress.nextIndex)) return super.sendTo(peer);
    if (!this.#installing.has(follower)) {
      this.#installing.add(follower);
      return super.sendTo(peer);
    }
    const beat = { ...this.appendEntriesArgs(log.lastIncludedIndex + 1), entries: [] };
    env.spawn('heartbeat', async () => {
      const reply = await env.rpc.call(peer, 'AppendEntries', beat);
      if (reply) this.server.observeReplyTerm(reply.term);
    });
  }

  protected override handleInstallReply(follower: Follower, args: InstallSnapshotArgs): void {
    this.#installing.delete(follower);
    super.handleInstallReply(follower, args);
  }
}

export const start = startWithLeader(Patient);
