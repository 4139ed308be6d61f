import { defineMutant } from '#kit/mutant';
import type { Config } from '../../../../labs/lab5-sharding/types.ts';
import { Configs } from '../../../../solutions/lab5-sharding/configs.ts';
import { startWithConfigs } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller rereads the shard map only after it fails to write a configuration.',
  killers: ['5a-old-map'],
  rule: 'changes-count',
});

class Mutant extends Configs {
  isFresh = false;
  override async read(): Promise<Config> {
    if (!this.isFresh) await super.read();
    this.isFresh = true;
    return this.newest;
  }
  override async create(config: Config): Promise<boolean> {
    return (this.isFresh = await super.create(config));
  }
}

export const start = startWithConfigs(Mutant);
