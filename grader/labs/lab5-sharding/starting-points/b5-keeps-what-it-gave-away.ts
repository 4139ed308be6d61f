/** Starting point for step B5: groups never delete the shards that they hand over. */
import { startWith, type Parts } from '../../../../labs/lab5-sharding/node.ts';
import type { CreateController } from '../../../../labs/lab5-sharding/types.ts';
import type { Move } from '../../../../solutions/lab5-sharding/balance.ts';
import { Configs } from '../../../../solutions/lab5-sharding/configs.ts';
import { partsWithoutNumbers } from './c1-knows-no-numbers.ts';
import { LonelyController } from './c2-leaves-half-moves.ts';

class KeepingController extends LonelyController {
  protected override async moveShard({ shard, num, from, to }: Move): Promise<void> {
    const frozen = from && (await this.ask(from, 'FreezeShard', { shard, num }));
    await this.ask(to, 'InstallShard', { shard, num, state: frozen?.state ?? null });
  }
}

const createController: CreateController = (env, directory) =>
  new KeepingController(env, new Configs(env, directory)).start();

export const partsWithoutDelete: Parts = { ...partsWithoutNumbers, createController };

export const start = startWith(partsWithoutDelete);
