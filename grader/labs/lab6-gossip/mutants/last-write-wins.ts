import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Change } from '../../../../labs/lab6-gossip/types.ts';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { Copy, type Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A register keeps only the put with the latest timestamp.',
  killers: ['6b-slow-clock', '6b-siblings'],
  rule: 'keeps-writes',
});

type TimedWrite = Write & { readonly time?: Millis };

class Mutant extends GossipReplica {
  protected override createWrite(change: Change): TimedWrite {
    return { ...super.createWrite(change), time: this.env.now() };
  }
}

class MutantCopy extends Copy {
  override apply(write: TimedWrite): void {
    const { kind, key } = write.change;
    if (kind !== 'put') return super.apply(write);
    const old: TimedWrite | undefined = this.liveWrites(key)[0];
    if ((write.time ?? 0) >= (old?.time ?? 0)) this.live.set(key, [write]);
  }
}

export const start = startWithReplica(Mutant, MutantCopy);
