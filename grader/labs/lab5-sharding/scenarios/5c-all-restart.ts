import { defineScenario, varyGroupSize, varySnapshot } from '#kit/lab5';
import { seedNumber } from '#kit/wide';

export default defineScenario({
  steps: ['C2'],
  points: 2,
  title: 'a controller finishes a migration after all nodes restart in the middle of it.',
  note: '19-sharding#finish-what-others-began',
  shape: 'story',
  witnesses: { frozen: 'all nodes restarted in the middle of a migration' },
  async run(story) {
    story.startCluster({ groups: 2, servers: varyGroupSize(story), controllers: 2 });
    story.startClients(['c1', 'c2'], 4);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    await story.append('c1');
    const seed = seedNumber(story);
    const lost = story.nemesis.drop({
      method: seed % 2 === 1 ? 'InstallShard' : 'FreezeShard',
      kind: seed % 4 < 2 ? 'rpc' : 'rpc-reply',
    });
    void story.changeMap({ move: 0, to: 'g2' });
    await story.waitForProgress(() => lost.count > 0);
    story.witness('frozen', lost.count > 0);
    await varySnapshot(story, 'c2', 'g1');
    const nodes = ['s1', ...story.serverIds, 'k1', 'k2'];
    story.crash(...nodes);
    lost.lift();
    await story.sleep(20);
    story.restart(...nodes);
    await Promise.all([story.append('c1'), story.append('c2')]);
  },
});
