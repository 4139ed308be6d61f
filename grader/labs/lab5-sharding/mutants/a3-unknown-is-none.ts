import { defineMutant } from '#kit/mutant';
import type { Config } from '../../../../labs/lab5-sharding/types.ts';
import { Configs } from '../../../../solutions/lab5-sharding/configs.ts';
import { startWithConfigs } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller assumes that no newer configuration exists when a read returns `unknown`.',
  killers: ['5a-old-map'],
  rule: 'changes-count',
});

class Mutant extends Configs {
  override async read(): Promise<Config> {
    while (await this.readNext()) continue;
    return this.newest;
  }
}

export const start = startWithConfigs(Mutant);
