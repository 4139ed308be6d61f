import { defineScenario } from '#kit/lab5';

export default defineScenario({
  title: "a migration survives its controller's crash.",
  steps: ['B3'],
  points: 5,
  finalCheck: true,
  variesSetup: false,
  async run(story) {
    story.startCluster({ groups: 2 });
    await story.join(['g1']);
    const lost = story.nemesis.drop({ method: 'InstallShard' });
    void story.join(['g2']);
    await story.until(() => lost.count > 0);
    story.nemesis.beginFault({ kind: 'crash', node: 'k1' });
  },
});
