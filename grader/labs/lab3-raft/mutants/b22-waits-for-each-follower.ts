import { defineMutant } from '#kit/mutant';
import { HEARTBEAT_INTERVAL } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader sends to one follower at a time, waiting for each reply.',
  killers: ['3a-follower-gone'],
  rule: 'sends-heartbeats',
});

class Leads extends Leadership {
  override async sendHeartbeats(): Promise<void> {
    const { env } = this.server;
    while (this.server.term === this.term) {
      for (const [peer, follower] of this.followers) {
        if (this.server.term !== this.term) return;
        this.sendTo(peer);
        const request = this.requests;
        const end = env.now() + 7000;
        while (follower.pendingRequest === request && env.now() < end) await env.sleep(5);
      }
      await env.sleep(HEARTBEAT_INTERVAL);
    }
  }
}

export const start = startWithLeader(Leads);
