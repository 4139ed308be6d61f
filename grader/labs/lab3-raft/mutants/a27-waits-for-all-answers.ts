import { defineMutant } from '#kit/mutant';
import { HEARTBEAT_INTERVAL } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader sends the next heartbeats only when all followers have replied.',
  killers: ['3a-follower-gone'],
  rule: 'sends-heartbeats',
});

class Leads extends Leadership {
  override async sendHeartbeats(): Promise<void> {
    const { env } = this.server;
    while (this.server.term === this.term) {
      for (const peer of this.followers.keys()) this.sendTo(peer);
      do await env.sleep(HEARTBEAT_INTERVAL);
      while (
        [...this.followers.values()].some(({ pendingRequest }) => pendingRequest !== undefined)
      );
    }
  }
}

export const start = startWithLeader(Leads);
