import { defineScenario } from '#kit/lab5';

export default defineScenario({
  steps: ['A3'],
  points: 5,
  title: 'two controllers can change the map at the same time.',
  note: '19-sharding#write-once-configurations',
  shape: 'story',
  witnesses: { rivals: 'two controllers got concurrent requests, and both changed the map' },
  async run(story) {
    story.startCluster({ groups: 6, controllers: 2, areStandIns: true });
    await Promise.all([story.join(['g1', 'g2'], 'k1'), story.join(['g3'], 'k2')]);
    story.witness('rivals', story.map.newest.num >= 2);
    await Promise.all([story.join(['g4'], 'k1'), story.join(['g5', 'g6'], 'k2')]);
    await Promise.all([story.leave(['g1'], 'k1'), story.move(0, 'g3', 'k2')]);
    await story.join(['g1'], 'k2');
  },
});
