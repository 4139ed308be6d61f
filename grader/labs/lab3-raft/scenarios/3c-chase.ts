import {
  CHASE_CASES,
  chaseCluster,
  defineScenario,
  drawClusterSize,
  startStatusRequests,
  startWideTraffic,
} from '#kit/lab3';

const BUSY = 2200;

export default defineScenario({
  steps: ['C2'],
  points: 1,
  title: 'no committed command is lost and `status` is right, no matter when servers crash.',
  note: '14-raft-persistence#save-before-you-reply',
  shape: 'swarm',
  seeds: 10,
  extraRules: ['reports-status'],
  cases: CHASE_CASES,
  witnesses: {
    leaders: 'leaders were elected in two different terms',
    relived: 'a restarted server applied a command',
  },
  async run(story) {
    const { dice } = story;
    story.on('probe', ({ name, life }) => story.witness('relived', name === 'apply' && life > 1));
    story.startServers(drawClusterSize(dice));
    startWideTraffic(story, { for: BUSY, gap: dice.between(80, 250) });
    startStatusRequests(story, { for: BUSY });
    story.witness('leaders', (await chaseCluster(story, { for: BUSY })) >= 2);
  },
});
