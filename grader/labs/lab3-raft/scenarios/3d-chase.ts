import {
  CHASE_CASES,
  chaseCluster,
  defineScenario,
  drawClusterSize,
  drawSnapshotOptions,
  startWideTraffic,
} from '#kit/lab3';

const BUSY = 2200;

export default defineScenario({
  steps: ['D3'],
  points: 1,
  title: 'services reach the same state without needless saves, despite faults after snapshots.',
  note: '15-raft-snapshots#installing-a-snapshot',
  shape: 'swarm',
  seeds: 14,
  extraRules: ['thrifty-saves'],
  cases: CHASE_CASES,
  witnesses: {
    leaders: 'leaders were elected in two different terms',
    restored: 'a restarted service was restored from a snapshot',
  },
  async run(story) {
    const { dice } = story;
    story.on('probe', ({ name, life }) =>
      story.witness('restored', name === 'restore' && life > 1),
    );
    story.startServers(drawClusterSize(dice), drawSnapshotOptions(dice));
    startWideTraffic(story, { for: BUSY, gap: dice.between(80, 250) });
    story.witness('leaders', (await chaseCluster(story, { for: BUSY })) >= 2);
  },
});
