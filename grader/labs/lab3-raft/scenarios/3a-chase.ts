import {
  CHASE_CASES,
  chaseCluster,
  defineScenario,
  drawClusterSize,
  startStatusRequests,
} from '#kit/lab3';

const BUSY = 2500;

export default defineScenario({
  steps: ['A4'],
  points: 1,
  title: 'no term has two leaders and `status` is right, even if a fault follows every vote.',
  note: '11-raft-elections#majorities-and-quorums',
  cites: 'Raft §5.2, Figure 2',
  shape: 'swarm',
  seeds: 12,
  extraRules: ['reports-status'],
  cases: CHASE_CASES,
  witnesses: {
    leaders: 'leaders were elected in two different terms',
  },
  async run(story) {
    story.startServers(drawClusterSize(story.dice));
    startStatusRequests(story, { for: BUSY });
    story.witness('leaders', (await chaseCluster(story, { for: BUSY, commands: false })) >= 2);
  },
});
