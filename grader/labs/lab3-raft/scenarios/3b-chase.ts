import {
  CHASE_CASES,
  chaseCluster,
  defineScenario,
  drawClusterSize,
  startWideTraffic,
  witnessApplied,
} from '#kit/lab3';

const BUSY = 2200;

export default defineScenario({
  steps: ['B3', 'B4'],
  points: 1,
  title: 'all servers apply the same commands, even if each leader is soon partitioned away.',
  note: '13-raft-safety#leader-completeness',
  shape: 'swarm',
  seeds: 10,
  cases: CHASE_CASES,
  witnesses: {
    leaders: 'leaders were elected in two different terms',
    applied: 'all servers applied ten commands',
  },
  async run(story) {
    const { dice } = story;
    story.startServers(drawClusterSize(dice));
    startWideTraffic(story, { for: BUSY, gap: dice.between(80, 250) });
    story.witness('leaders', (await chaseCluster(story, { for: BUSY, crashes: false })) >= 2);
    witnessApplied(story, 'applied', 10);
  },
});
