import { OperationDice, runWideClerks } from '#kit/lab4';
import {
  changeMapsUntil,
  copyRequests,
  defineScenario,
  drawShardKeys,
  endRound,
  parseStepReply,
  repeatRounds,
  shardOf,
} from '#kit/lab5';
import { followRun } from '#kit/wide';

const FAULT_DURATION = 1500;
const GROUPS = ['g1', 'g2'];

export default defineScenario({
  steps: ['C2'],
  points: 2,
  title: 'no data is lost if a leader crashes while a shard is frozen.',
  note: '19-sharding#controller-recovery',
  shape: 'swarm',
  witnesses: { frozen: 'a leader crashed right after its group froze a shard' },
  async run(story) {
    const { dice, nemesis } = story;
    story.startCluster({ groups: GROUPS.length, servers: 3 });
    story.startClients(['c1', 'c2']);
    await story.join(GROUPS);
    let [until, freezes] = [0, 0];
    story.on('send', ({ node, to, message }) => {
      const said = parseStepReply(message);
      if (said?.method !== 'FreezeShard' || said.reply.status !== 'ok' || story.now() >= until)
        return;
      freezes++;
      // Most of the time, crash either the leader or the node that sent the freeze.
      const victim = dice.pick([node, to]);
      if (dice.chance(0.3) || !story.isUp(victim)) return;
      nemesis.crash(victim, { for: dice.between(50, 400) });
      story.witness('frozen', victim === node);
    });
    const keys = drawShardKeys(dice, 3);
    const operations = new OperationDice(story, keys, 64);
    const hasFrozen = (): boolean => freezes > 0;
    await repeatRounds(hasFrozen, async () => {
      until = story.now() + FAULT_DURATION;
      copyRequests(followRun(story, { for: FAULT_DURATION }), { max: 20 });
      const changes = changeMapsUntil(story, ['k1'], GROUPS, until, keys.map(shardOf));
      const traffic = runWideClerks(story, {
        operations,
        gap: dice.between(20, 50),
        until,
        within: 1500,
      });
      await endRound(story, until, () => story.witnessed.has('frozen'), [traffic, changes]);
    });
  },
});
