import { defineMutant } from '#kit/mutant';
import { configKey, type Config } from '../../../../labs/lab5-sharding/types.ts';
import { Configs } from '../../../../solutions/lab5-sharding/configs.ts';
import { startWithConfigs } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller overwrites a configuration that a different controller has written.',
  killers: ['5a-two-controllers'],
  rule: 'written-once',
});

class Mutant extends Configs {
  override async create(config: Config): Promise<boolean> {
    const [key, value] = [configKey(config.num), JSON.stringify(config)];
    const outcome = await this.directory.call({ op: 'put', key, value });
    if (outcome.status === 'ok') this.add(config);
    return outcome.status === 'ok';
  }
}

export const start = startWithConfigs(Mutant);
