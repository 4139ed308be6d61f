import type { NodeId } from '#harness';
import { copyRequests, defineScenario, drawAnyChange, strikeNodes, waitForAnswer } from '#kit/lab5';
import { drawCount, followRun } from '#kit/wide';

const GROUPS = ['g1', 'g2', 'g3', 'g4', 'g5'];
const CONTROLLERS = ['k1', 'k2'];

export default defineScenario({
  steps: ['A3'],
  points: 2,
  title: 'over many changes, each configuration makes exactly one requested change.',
  note: '19-sharding#write-once-configurations',
  shape: 'swarm',
  seeds: 6,
  witnesses: { long: 'more than ten configurations were written' },
  async run(story) {
    const { dice } = story;
    story.startCluster({ groups: GROUPS.length, controllers: 2, areStandIns: true });
    await story.join(['g1', 'g2']);
    const run = followRun(story);
    strikeNodes(run, ['s1', ...CONTROLLERS], 12_000, 4);
    copyRequests(run, { where: ({ node }) => CONTROLLERS.includes(node), max: 20 });
    const last = Math.max(16, drawCount(dice, 1, 104));
    const work = async (controller: NodeId): Promise<void> => {
      for (let i = 0; i < 3 * last && story.map.newest.num < last; i++) {
        await story.sleep(dice.between(0, 30));
        const change = drawAnyChange(dice, story.serversOf(GROUPS));
        await story.until(() => story.isUp(controller));
        await waitForAnswer(story, controller, () => story.changeMap(change, controller));
      }
    };
    await Promise.all(CONTROLLERS.map(work));
    story.witness('long', story.map.newest.num > 10);
  },
});
