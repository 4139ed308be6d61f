import { defineMutant } from '#kit/mutant';
import { Configs } from '../../../../solutions/lab5-sharding/configs.ts';
import { startWithConfigs } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A controller assumes that the migrations are complete if the directory returns `unknown`.',
  killers: ['5c-long-outage'],
  rule: 'shards-arrive',
});

class Mutant extends Configs {
  override async hasMoved(num: number): Promise<boolean> {
    const [isThere, outcome] = await Promise.all([super.hasMoved(num), this.pendingRead]);
    return isThere || outcome?.status === 'unknown';
  }
}

export const start = startWithConfigs(Mutant);
