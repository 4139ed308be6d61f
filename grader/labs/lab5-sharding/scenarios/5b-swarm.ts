import { OperationDice, runWideClerks } from '#kit/lab4';
import {
  copyRequests,
  crowdShard,
  defineScenario,
  drawAnyChange,
  drawShardKeys,
  restartOwner,
  shardOf,
  strikeNodes,
} from '#kit/lab5';
import { followRun } from '#kit/wide';

const GROUPS = ['g1', 'g2', 'g3'];
const CLIENTS = ['c1', 'c2', 'c3'];
const ROUNDS = 14;
/** Keeps a shard, including the results saved in its sessions, within the contract's 4 KB. */
const MAX_VALUE_LENGTH = 64;

export default defineScenario({
  steps: ['B4', 'B5'],
  points: 2,
  title: 'arbitrary data survives many migrations, even if clients fail and groups restart.',
  note: '19-sharding#debugging-a-lost-write',
  shape: 'swarm',
  seeds: 6,
  witnesses: { long: 'more than ten configurations were written' },
  async run(story) {
    const { dice } = story;
    story.startCluster({ groups: GROUPS.length });
    story.startClients(CLIENTS);
    await story.join(GROUPS);
    const keys = drawShardKeys(dice, 4);
    const operations = new OperationDice(story, keys, MAX_VALUE_LENGTH);
    // Only clients' messages are affected. Part C tests lost, late and duplicate migration steps.
    const run = followRun(story);
    strikeNodes(run, CLIENTS);
    const copies = copyRequests(run, {
      where: ({ node }) => CLIENTS.includes(node),
      late: [5, 60_000],
    });
    const crowded = dice.integer(0, 12);
    for (let round = 0; round < 3 * ROUNDS && story.map.newest.num < ROUNDS; round++) {
      const until = story.now() + 40;
      const traffic = runWideClerks(story, {
        operations,
        clients: CLIENTS,
        gap: 10,
        until,
        within: 2000,
      });
      await story.sleep(dice.between(0, 30));
      await story.change(drawAnyChange(dice, story.serversOf(GROUPS), keys.map(shardOf)));
      await traffic;
      if (round === crowded && round < 4) await crowdShard(story, dice.pick(keys));
      if (dice.chance(0.08)) await restartOwner(story, dice.pick(keys));
      copies.release(2);
    }
    story.witness('long', story.map.newest.num > 10);
  },
});
