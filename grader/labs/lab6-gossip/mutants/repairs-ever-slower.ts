import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The interval between anti-entropy rounds grows without bound.',
  killers: ['6a-long-silence'],
  rule: 'spreads',
});

class Mutant extends GossipReplica {
  protected override async repair(): Promise<void> {
    for (let turn = 0; ; turn++) {
      await this.env.sleep(this.repairInterval * 1.3 ** turn);
      this.send(this.choosePeer(turn), { kind: 'have', vector: this.vector });
    }
  }
}

export const start = startWithReplica(Mutant);
