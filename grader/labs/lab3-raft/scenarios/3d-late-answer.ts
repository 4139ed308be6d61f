import {
  reachAgreement,
  matchReplies,
  matchRequests,
  defineScenario,
  snapshotIndexOnDisk,
} from '#kit/lab3';

export default defineScenario({
  steps: ['D2'],
  points: 1,
  title: 'a late reply about an old snapshot does not confirm a newer one.',
  note: '15-raft-snapshots#install',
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
    for (let n = dice.integer(8, 10); n > 0; n--) await reachAgreement(story, 2);

    story.note(`${away} receives a snapshot. Its reply is delayed, and it hears nothing more.`);
    const answer = nemesis.hold(matchReplies('InstallSnapshot', { from: away }));
    const more = nemesis.drop(matchRequests('InstallSnapshot', { to: away, skip: 1 }));
    cut.end();
    await story.until(() => answer.count > 0, 1000);
    const given = snapshotIndexOnDisk(story, away);
    const later = (): boolean => snapshotIndexOnDisk(story, leader) > given;
    for (let n = 0; n < 12 && !later(); n++) await reachAgreement(story, 2);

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
