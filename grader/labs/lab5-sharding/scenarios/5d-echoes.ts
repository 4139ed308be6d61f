import { standStill } from '#kit/lab4';
import {
  copyRequests,
  crowdShard,
  defineScenario,
  drawShardKeys,
  moveKey,
  restartOwner,
  runTransactions,
  transfer,
  whilePaused,
  withTemporaryClient,
} from '#kit/lab5';
import { followRun } from '#kit/wide';

const CLIENTS = ['c1', 'c2'];
const FOREVER = 1e8;

export default defineScenario({
  steps: ['D3', 'D4'],
  points: 1,
  title: 'duplicates of earlier requests have no effect, in whatever order they arrive.',
  note: '20-transactions#late-lock-requests',
  shape: 'swarm',
  seeds: 10,
  witnesses: { late: 'ten duplicate requests arrived after their transactions had ended' },
  async run(story) {
    const { dice } = story;
    story.startCluster({ groups: 2, transactions: true });
    story.startClients(CLIENTS);
    await story.join(['g1', 'g2']);
    const keys = drawShardKeys(dice, 3);
    const [key = ''] = keys;
    const run = followRun(story);
    const copies = copyRequests(run, {
      where: ({ node }) => CLIENTS.includes(node),
      chance: () => 0.6,
      late: [FOREVER, FOREVER],
      max: 100,
    });
    // c1 runs more than ten transactions, and then c2 overwrites every key.
    for (let i = 0; i < 6; i++) await transfer(story, 'c1', dice.shuffled(keys).slice(0, 2));
    await transfer(story, 'c2', keys);
    run.stop();
    if (dice.chance(0.3)) await crowdShard(story, key, { transactions: true });
    if (dice.chance(0.4)) {
      await whilePaused(story, ['k1', ...CLIENTS], () => standStill(story, ['s1', 'g1', 'g2']));
      await transfer(story, 'c2', keys);
    }
    if (dice.chance(0.6)) await withTemporaryClient(story, (client) => story.get(client, { key }));
    // Move the shard an even number of times, because the duplicates go to its original owner.
    for (let i = dice.pick([0, 2]); i > 0; i--) await moveKey(story, key);
    if (dice.chance(0.5)) await restartOwner(story, key);
    // Half of the duplicates arrive while no keys are locked, and others during new transactions.
    copies.release(Math.ceil(copies.count / 2));
    await story.sleep(20);
    const until = story.now() + 150;
    const traffic = runTransactions(story, { keys, clients: CLIENTS, gap: 3, until });
    for (; story.now() < until; await story.sleep(4)) copies.release(1);
    await traffic;
    story.witness('late', copies.count >= 10);
  },
});
