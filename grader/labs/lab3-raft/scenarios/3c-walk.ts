import { defineScenario, walkCluster } from '#kit/lab3';

export default defineScenario({
  steps: ['C2'],
  points: 1,
  title: 'logs converge after any sequence of elections, partitions and restarts.',
  note: '14-raft-persistence#recovering-the-log',
  shape: 'swarm',
  seeds: 20,
  witnesses: {
    leaders: 'three servers chosen by the scenario each won an election',
    relived: 'a restarted server applied a command',
  },
  async run(story) {
    story.on('probe', ({ name, life }) => story.witness('relived', name === 'apply' && life > 1));
    story.witness('leaders', (await walkCluster(story, { snapshots: false })) >= 3);
  },
});
