import { defineMutant } from '#kit/mutant';
import { HEARTBEAT_INTERVAL } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader skips its heartbeats if a command was proposed in the last interval.',
  killers: ['3b-nobody-answers'],
  rule: 'sends-heartbeats',
});

class Leads extends Leadership {
  #busy = false;

  override replicate(): void {
    super.replicate();
    this.#busy = true;
  }

  override async sendHeartbeats(): Promise<void> {
    while (this.server.term === this.term) {
      if (!this.#busy) for (const peer of this.followers.keys()) this.sendTo(peer);
      this.#busy = false;
      await this.server.env.sleep(HEARTBEAT_INTERVAL);
    }
  }
}

export const start = startWithLeader(Leads);
