import {
  defineScenario,
  matchReplies,
  matchRequests,
  reachAgreement,
  snapshotIndexOnDisk,
  waitForApply,
  waitForSnapshot,
  type AcceptedCommand,
  type RaftStory,
} from '#kit/lab3';

/** Waits for one batch, since a slow program would outlast even the slowed election timeout. */
async function applyBatch(story: RaftStory, leader: string, count: number): Promise<void> {
  let last: AcceptedCommand | undefined;
  for (let n = 0; n < count; n++) last = await story.propose(leader);
  await waitForApply(story, last?.index, [leader]);
}

export default defineScenario({
  steps: ['D2'],
  points: 1,
  title: 'a late reply about an old snapshot does not confirm a newer one.',
  note: '15-raft-snapshots#installing-a-snapshot',
  cites: 'Raft §7',
  shape: 'story',
  extraRules: ['snapshot-once'],
  witnesses: {
    late: 'a leader got the reply for one snapshot after taking a newer one, and stayed leader',
    caughtUp: 'the follower that received the snapshot caught up',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(3, { snapshotEvery: dice.integer(4, 7) });
    await reachAgreement(story);
    const leader = (await story.waitForLeader()) ?? 'n1';
    const term = story.leaderTerm();
    const away = dice.pick(story.otherServers(leader));
    // Keep the follower from timing out: the leader must still be leader when the reply arrives.
    nemesis.beginFault({ kind: 'skew', node: away, rate: 0.15 });
    const cut = nemesis.isolate(away);
    await applyBatch(story, leader, dice.integer(8, 10));

    story.note(`${away} receives a snapshot. Its reply is delayed, and it hears nothing more.`);
    const answer = nemesis.hold(matchReplies('InstallSnapshot', { from: away }));
    const more = nemesis.drop(matchRequests('InstallSnapshot', { to: away, skip: 1 }));
    cut.end();
    await story.until(() => answer.count > 0, 1000);
    const given = snapshotIndexOnDisk(story, away);
    const later = (): boolean => snapshotIndexOnDisk(story, leader) > given;
    await applyBatch(story, leader, 8);
    await waitForSnapshot(story, leader, given + 1);

    story.note('The leader has trimmed its log again. Now the delayed reply arrives.');
    const stillLeads = story.isLeader(leader) && story.leaderTerm() === term;
    story.witness('late', answer.count > 0 && later() && stillLeads);
    answer.lift();
    answer.release();
    await story.sleep(10);
    more.lift();
    nemesis.endAllFaults();
    const last = await reachAgreement(story);
    story.witness('caughtUp', last !== undefined && story.isApplied(last.command, [away]));
  },
});
