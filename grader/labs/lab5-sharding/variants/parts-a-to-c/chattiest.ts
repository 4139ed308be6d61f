/**
 * A store that is as eager and chatty as the contract permits. Clerks and controllers poll the
 * directory, and controllers also run each other's migrations.
 */
import type { NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab5-sharding/node.ts';
import type { ClientEnv } from '../../../../../labs/lab5-sharding/types.ts';
import { Configs } from '../../../../../solutions/lab5-sharding/configs.ts';
import { ShardController } from '../../../../../solutions/lab5-sharding/controller.ts';
import { ShardGroup } from '../../../../../solutions/lab5-sharding/group.ts';
import { parts } from '../../../../../solutions/lab5-sharding/index.ts';
import { TransactionalClerk } from '../../../../../solutions/lab5-sharding/transactions.ts';

/** Only the background task reads the map, just under 30 times a second. */
class PollingClerk extends TransactionalClerk {
  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    super(env, directory);
    env.spawn('poll the map', async () => {
      for (; ; await env.sleep(34)) await this.configs.read();
    });
  }

  protected override async readMap(): Promise<void> {}
}

class CarefulController extends ShardController {
  protected override async finish(): Promise<void> {
    do await super.finish();
    while ((await this.configs.readNext()) !== false);
  }
}

/**
 * Runs alongside each controller. It polls for the newest configuration and migrates its shards.
 */
class MapWatcher extends ShardController {
  protected override async recover(): Promise<void> {
    for (; ; await this.env.sleep(100)) await super.recover();
  }
}

class ShortIdGroup extends ShardGroup {
  /** Returns a client ID that is unique within its shard, but not across shards. */
  protected override createClientId(index: number, num: number): string {
    return `${num}.${index}`;
  }
}

export const start = startWith({
  ...parts,
  createGroup: (env, group, _directory, createRaft) =>
    new ShortIdGroup(env, group, createRaft).start(),
  createClerk: (env, directory) => new PollingClerk(env, directory),
  createTransactionClerk: (env, directory) => new PollingClerk(env, directory),
  createController(env, directory) {
    new MapWatcher(env, new Configs(env, directory)).start();
    return new CarefulController(env, new Configs(env, directory)).start();
  },
});
