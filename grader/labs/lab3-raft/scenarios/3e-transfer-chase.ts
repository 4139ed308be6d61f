import {
  CHASE_CASES,
  chaseCluster,
  defineScenario,
  drawClusterSize,
  drawSnapshotOptions,
  startTransfers,
  startWideTraffic,
} from '#kit/lab3';

const BUSY = 2200;

export default defineScenario({
  steps: ['E2'],
  points: 1,
  title: 'a cluster keeps accepting commands, even if a fault follows each leadership transfer.',
  note: '23-raft-challenges#leadership-transfer',
  shape: 'swarm',
  seeds: 10,
  extraRules: ['pauses-during-transfer'],
  // Leaders are expected to step down during transfers.
  ignoredRules: ['steady-leader'],
  cases: CHASE_CASES,
  witnesses: {
    leaders: 'leaders were elected in two different terms',
  },
  async run(story) {
    const { dice } = story;
    story.startServers(drawClusterSize(dice), {
      ...drawSnapshotOptions(dice),
      preVote: dice.chance(0.5),
    });
    startWideTraffic(story, { for: BUSY, gap: dice.between(80, 250) });
    startTransfers(story, { for: BUSY, gap: dice.between(100, 500) });
    story.witness('leaders', (await chaseCluster(story, { for: BUSY, reign: 1500 })) >= 2);
  },
});
