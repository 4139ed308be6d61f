import { defineMutant } from '#kit/mutant';
import type { Config } from '../../../../labs/lab5-sharding/types.ts';
import { Configs } from '../../../../solutions/lab5-sharding/configs.ts';
import { startWithConfigs } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A shard that was reassigned by a `move` is left out of the next rebalancing.',
  killers: ['5a-swarm'],
  rule: 'balanced',
});

class Mutant extends Configs {
  readonly pins = new Map<number, string | null>();

  override create(config: Config): Promise<boolean> {
    const { shards: before, groups } = this.newest;
    const isMove = Object.keys(config.groups).length === Object.keys(groups).length;
    const shards = config.shards.map((owner, shard) => {
      if (isMove && owner !== before[shard]) this.pins.set(shard, owner);
      const pin = this.pins.get(shard);
      return !isMove && pin && pin === before[shard] && pin in config.groups ? pin : owner;
    });
    return super.create({ ...config, shards });
  }
}

export const start = startWithConfigs(Mutant);
