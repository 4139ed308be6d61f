import { generateSwarm } from '#harness';
import {
  addSeparators,
  changeMapsUntil,
  copyRequests,
  defineScenario,
  drawShardKeys,
  endRound,
  onWritten,
  repeatRounds,
  restartGroupsAfterSnapshots,
  runTransactions,
  shardOf,
  strikeNodes,
  varyGroupSize,
} from '#kit/lab5';
import { followRun } from '#kit/wide';

const FAULT_DURATION = 1500;
const GROUPS = ['g1', 'g2', 'g3'];

export default defineScenario({
  steps: ['D4'],
  points: 2,
  title: 'transactions stay serializable while shards move and nodes fail.',
  note: '20-transactions#lock-migration',
  shape: 'swarm',
  seeds: 20,
  witnesses: {
    moved: 'the map changed three times while faults were injected',
    wrote: 'two multi-key transactions committed writes',
  },
  async run(story) {
    const { dice, nemesis } = story;
    const servers = varyGroupSize(story, 'swarm');
    const groups = GROUPS.slice(0, servers === 1 ? 3 : 2);
    story.startCluster({ groups: groups.length, servers, transactions: true });
    // Transaction IDs must also be unique among the clerks of one client.
    const clerks = dice.pick([1, 1, 2]);
    story.startClients(['c1', 'c2', 'c3'].slice(0, 4 - clerks), clerks);
    let written = 0;
    onWritten(story, () => story.witness('wrote', ++written >= 2));
    await story.join(groups);
    const drawn = drawShardKeys(dice, 3);
    const keys = dice.chance(0.3) ? drawn.map(addSeparators) : drawn;
    const hasMoved = (): boolean => story.map.newest.num > 3;
    await repeatRounds(hasMoved, async (isFirst) => {
      nemesis.setDials({
        loss: dice.pick([0, 0.02, 0.05]),
        duplication: dice.between(0, 0.2),
        latency: { kind: 'uniform', min: 0.5, max: dice.between(2, 8) },
        reorder: { part: dice.between(0, 0.1), later: { kind: 'uniform', min: 20, max: 600 } },
      });
      const victims = ['s1', ...story.serverIds, ...story.clientIds.slice(1)];
      const nodes = [...victims, 'k1', 'c1'];
      const from = story.now();
      const until = from + FAULT_DURATION;
      const run = followRun(story, { for: FAULT_DURATION });
      if (dice.chance(0.5)) strikeNodes(run, victims);
      else nemesis.schedulePlan(generateSwarm(story.seed, { nodes, victims, from, until }));
      copyRequests(run, { max: 30 });
      restartGroupsAfterSnapshots(story, run, groups);
      const changes = changeMapsUntil(story, ['k1'], groups, until, keys.map(shardOf));
      const gap = dice.between(5, 30);
      const traffic = runTransactions(story, {
        keys,
        clerks,
        gap,
        until,
        within: 1000,
        writesEmpty: isFirst,
      });
      await endRound(story, until, hasMoved, [traffic, changes]);
    });
    story.witness('moved', hasMoved());
  },
});
