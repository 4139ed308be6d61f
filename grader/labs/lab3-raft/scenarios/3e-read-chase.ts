import {
  agreeAfterCalm,
  CHASE_CASES,
  chaseCluster,
  defineScenario,
  drawClusterSize,
  drawSnapshotOptions,
  reachAgreement,
  startReads,
  startWideTraffic,
} from '#kit/lab3';

const BUSY = 2200;

export default defineScenario({
  steps: ['E3'],
  points: 1,
  title: 'reads are answered and never stale, even if each leader gets one while partitioned.',
  note: '23-raft-challenges#reads-without-the-log',
  shape: 'swarm',
  seeds: 10,
  extraRules: ['read-is-fresh', 'read-is-confirmed', 'read-ends', 'read-is-answered'],
  cases: CHASE_CASES,
  witnesses: {
    leaders: 'leaders were elected in two different terms',
    read: 'a read was answered after a second leader had been elected',
  },
  async run(story) {
    const { dice } = story;
    story.startServers(drawClusterSize(dice), {
      ...drawSnapshotOptions(dice),
      preVote: dice.chance(0.5),
      returnsReadIndex: true,
    });
    startWideTraffic(story, { for: BUSY, gap: dice.between(80, 250) });
    const onAnswer = (): void => story.witness('read', story.leaderTerm() > 1);
    const read = startReads(story, { for: BUSY, gap: 120, onAnswer });
    story.witness('leaders', (await chaseCluster(story, { for: BUSY, onCutOff: read })) >= 2);
    await agreeAfterCalm(story);
    const leader = story.leader();
    if (leader === undefined) return;
    // Keep one follower down from now on, since a read must not wait for all followers.
    const node = dice.pick(story.otherServers(leader));
    if (story.serverIds.length > 2) story.world.beginFault({ kind: 'crash', node });
    story.world.declareCalm();
    await reachAgreement(story);
    for (const pause of [0, 1, 20, 100]) {
      await story.sleep(pause);
      read(leader);
    }
    await story.sleep(750);
  },
});
