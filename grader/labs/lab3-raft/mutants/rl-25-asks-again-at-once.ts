import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader repeats a request every 5 ms until the follower replies.',
  killers: ['3b-nobody-answers'],
  rule: 'few-messages',
  curedByWaits: { call: 'A stalled leader resends its requests less often.' },
});

class Leads extends Leadership {
  protected override sendTo(peer: NodeId): void {
    super.sendTo(peer);
    const request = this.requests;
    this.server.env.spawn('again', async () => {
      await this.server.env.sleep(5);
      const waiting = this.followers.get(peer)?.pendingRequest === request;
      if (waiting && this.server.term === this.term) this.sendTo(peer);
    });
  }
}

export const start = startWithLeader(Leads);
