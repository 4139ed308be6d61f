import {
  CHASE_CASES,
  chaseCluster,
  defineScenario,
  drawClusterSize,
  drawSnapshotOptions,
  RULES_OF_PRE_VOTES,
  startWideTraffic,
} from '#kit/lab3';

const BUSY = 2200;

export default defineScenario({
  steps: ['E1'],
  points: 1,
  title: 'servers that use pre-vote elect a leader, even if a fault follows each request.',
  note: '23-raft-challenges#pre-vote',
  shape: 'swarm',
  seeds: 10,
  extraRules: RULES_OF_PRE_VOTES,
  cases: CHASE_CASES,
  witnesses: {
    leaders: 'leaders were elected in two different terms',
  },
  async run(story) {
    const { dice } = story;
    story.startServers(drawClusterSize(dice), { ...drawSnapshotOptions(dice), preVote: true });
    startWideTraffic(story, { for: BUSY, gap: dice.between(80, 250) });
    story.witness('leaders', (await chaseCluster(story, { for: BUSY })) >= 2);
  },
});
