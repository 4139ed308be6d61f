import { defineScenario, varyGroupSize, varySnapshot } from '#kit/lab5';

const CASES = {
  install: { seeds: [1], every: 2, name: 'the migration is stuck at InstallShard' },
  reply: { seeds: [2, 3], every: 4, name: 'the step takes effect, but its reply is lost' },
};

export default defineScenario({
  steps: ['C2'],
  points: 1,
  title: 'a controller finishes a migration after all nodes restart in the middle of it.',
  note: '19-sharding#controller-recovery',
  shape: 'story',
  cases: CASES,
  witnesses: { frozen: 'all nodes restarted in the middle of a migration' },
  async run(story) {
    story.startCluster({ groups: 2, servers: varyGroupSize(story), controllers: 2 });
    story.startClients(['c1', 'c2'], 4);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    await story.append('c1');
    const lost = story.nemesis.drop({
      method: story.isCase(CASES.install) ? 'InstallShard' : 'FreezeShard',
      kind: story.isCase(CASES.reply) ? 'rpc-reply' : 'rpc',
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
