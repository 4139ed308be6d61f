import {
  agreeAfterCalm,
  chaseCluster,
  defineScenario,
  drawClusterSize,
  drawSnapshotOptions,
  readFrom,
  startReads,
  startWideTraffic,
} from '#kit/lab3';

const BUSY = 2200;

export default defineScenario({
  steps: ['E3'],
  points: 1,
  title: 'no read is stale, although each leader is read when it is cut off.',
  note: '23-raft-challenges#reads',
  shape: 'swarm',
  seeds: 10,
  extraRules: ['read-is-fresh', 'read-ends', 'read-is-answered'],
  witnesses: {
    leaders: 'two terms had a leader',
    read: 'a read was answered after a second leader had been elected',
  },
  async run(story) {
    const { dice } = story;
    story.startServers(drawClusterSize(dice), {
      ...drawSnapshotOptions(dice),
      preVote: dice.chance(0.5),
    });
    startWideTraffic(story, { for: BUSY, gap: dice.between(80, 250) });
    const onAnswer = (): void => story.witness('read', story.leaderTerm() > 1);
    const read = startReads(story, { for: BUSY, gap: 120, onAnswer });
    story.witness('leaders', (await chaseCluster(story, { for: BUSY, onCutOff: read })) >= 2);
    await agreeAfterCalm(story);
    const leader = story.leader();
    if (leader === undefined) return;
    let open = 3;
    for (let n = open; n > 0; n--) void readFrom(story, leader).then(() => open--);
    await story.until(() => open === 0, 800);
  },
});
