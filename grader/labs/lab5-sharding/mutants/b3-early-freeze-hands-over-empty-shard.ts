import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import type { Change, Changed } from '../../../../labs/lab5-sharding/types.ts';
import { nextConfig } from '../../../../solutions/lab5-sharding/balance.ts';
import { Configs } from '../../../../solutions/lab5-sharding/configs.ts';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { ShardGroup, type StepCommand } from '../../../../solutions/lab5-sharding/group.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export const declaration = defineMutant({
  mistake: 'A group that is still waiting for a shard answers a freeze with an empty one.',
  killers: ['5b-three-in-a-row'],
  rule: 'freezes-what-arrived',
});

class Mutant extends ShardGroup {
  protected override applyStep(command: StepCommand): Plain {
    const { step, shard, num } = command;
    if (step === 'freeze' && !this.holdings[shard])
      this.setHolding(shard, { num, state: this.store.empty, isFrozen: true });
    return super.applyStep(command);
  }
}

/** A controller that doesn't wait for other controllers' migrations, which step C2 adds. */
class PartBController extends ShardController {
  override async change(change: Change): Promise<Changed> {
    const config = await this.configs.read();
    const next = nextConfig(config, change);
    if (next === config) return { status: 'ok', num: config.num };
    if (!(await this.configs.create(next))) return this.change(change);
    await this.finish();
    return { status: 'ok', num: next.num };
  }
}

export const start = startWith({
  ...parts,
  createController: (env, directory) => new PartBController(env, new Configs(env, directory)),
  createGroup: (env, group, _directory, createRaft) => new Mutant(env, group, createRaft).start(),
});
