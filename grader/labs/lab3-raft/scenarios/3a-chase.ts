import { chaseCluster, defineScenario, drawClusterSize, startStatusRequests } from '#kit/lab3';

const BUSY = 2500;

export default defineScenario({
  steps: ['A4'],
  points: 1,
  title: 'each term has at most one leader, although faults follow every vote.',
  note: '13-raft-safety#election-safety',
  cites: 'Raft §5.2, Figure 2',
  shape: 'swarm',
  seeds: 12,
  extraRules: ['reports-status'],
  witnesses: {
    leaders: 'two terms had a leader',
    calm: 'when the world was calm again, a server led',
  },
  async run(story) {
    story.startServers(drawClusterSize(story.dice));
    startStatusRequests(story, { for: BUSY });
    story.witness('leaders', (await chaseCluster(story, { for: BUSY, commands: false })) >= 2);
    story.witness('calm', await story.healCluster());
  },
});
