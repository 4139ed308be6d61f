import { defineMutant } from '#kit/mutant';
import { HEARTBEAT_INTERVAL } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A new leader waits a full heartbeat interval before sending its first heartbeats.',
  killers: ['3a-quiet-leader'],
  rule: 'sends-heartbeats',
});

class Leads extends Leadership {
  override async sendHeartbeats(): Promise<void> {
    await this.server.env.sleep(HEARTBEAT_INTERVAL);
    await super.sendHeartbeats();
  }
}

export const start = startWithLeader(Leads);
