import { deferred } from '#harness';
import { defineMutant } from '#kit/mutant';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'A leader counts a rejection as proof that it is still the leader.',
  killers: ['3e-deposed-reader'],
  rule: 'read-is-fresh',
});

class Mutant extends TransferableLeadership {
  override confirmLeadership(): Promise<boolean> {
    const { env, log } = this.server;
    const args = { ...this.appendEntriesArgs(log.lastIncludedIndex + 1), entries: [] };
    const repliers = new Set([env.id]);
    const { promise, resolve } = deferred<boolean>();
    for (const peer of this.followers.keys())
      env.spawn('confirmation', async () => {
        if (await env.rpc.call(peer, 'AppendEntries', args)) repliers.add(peer);
        if (this.server.hasMajority(repliers)) resolve(true);
      });
    env.spawn('patience', async () => resolve(await this.waitForTimeout()));
    return promise;
  }
}

export const start = startWithLeadership(Mutant);
