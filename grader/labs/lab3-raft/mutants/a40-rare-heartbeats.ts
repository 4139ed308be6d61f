import { defineMutant } from '#kit/mutant';
import { HEARTBEAT_INTERVAL } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader sends heartbeats every 200 ms, just often enough to prevent elections.',
  killers: ['3a-quiet-leader'],
  rule: 'sends-heartbeats',
});

class Rare extends Leadership {
  override async sendHeartbeats(): Promise<void> {
    while (this.server.term === this.term) {
      for (const peer of this.followers.keys()) this.sendTo(peer);
      await this.server.env.sleep(4 * HEARTBEAT_INTERVAL);
    }
  }
}

export const start = startWithLeader(Rare);
