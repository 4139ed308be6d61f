import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import { balanced } from '../../../../solutions/lab5-sharding/balance.ts';
import { Configs } from '../../../../solutions/lab5-sharding/configs.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export const declaration = defineMutant({
  mistake: 'A controller rebalances one shard every two seconds, which undoes earlier moves.',
  killers: ['5b-old-map'],
  rule: 'changes-on-request',
});

async function rebalance(configs: Configs): Promise<void> {
  const { num, shards, groups } = await configs.read();
  const even = num === 0 ? shards : balanced(shards, Object.keys(groups));
  const shard = even.findIndex((owner, i) => owner !== shards[i]);
  if (shard < 0) return;
  await configs.create({ num: num + 1, groups, shards: shards.with(shard, even[shard] ?? null) });
}

export const start = startWith({
  ...parts,
  createController(env, directory) {
    const configs = new Configs(env, directory);
    env.spawn('rebalance', async () => {
      for (; ; await env.sleep(2000)) await rebalance(configs);
    });
    return parts.createController(env, directory);
  },
});
