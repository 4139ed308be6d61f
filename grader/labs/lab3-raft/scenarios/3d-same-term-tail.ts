import { defineScenario, reachAgreement } from '#kit/lab3';

// This has no points, because step D1 says that a good conflict hint is enough. Here it isn't, if
// the leader resumes at its last entry of the conflicting term instead of after that entry.
export default defineScenario({
  steps: ['D2'],
  points: 0,
  title: "a leader sends no snapshot to replace entries from its snapshot's term.",
  note: '15-raft-snapshots#compaction',
  cites: 'Raft §5.3, §7',
  shape: 'story',
  seeds: 2,
  extraRules: ['snapshot-when-needed'],
  witnesses: { replaced: "a later leader replaced entries from its snapshot's term" },
  async run(story) {
    const { dice, nemesis } = story;
    const ids = story.startServers(3);
    for (let n = dice.integer(5, 9); n > 0; n--) await reachAgreement(story);
    await story.sleep(120);
    story.note('All servers snapshot their entire logs.');
    for (const id of ids) await story.takeSnapshot(id);
    const old = await story.waitForLeader();
    if (old === undefined) return;

    story.note(`${old} is cut off, and accepts commands that reach no other server.`);
    const above = story.leaderTerm();
    const cut = nemesis.isolate(old);
    for (let n = 0; n < 4; n++) await story.propose(old);
    const leader = await story.waitForLeader({ above, among: story.otherServers(old) });
    if (leader === undefined) return;
    await reachAgreement(story, 2);

    const [next = ''] = story.otherServers(old, leader);
    story.note(`${old} is back, and ${leader} is cut off: only ${next} can lead.`);
    cut.end();
    nemesis.isolate(leader);
    await story.waitForLeader({ among: [next], above: story.leaderTerm() });
    const last = await reachAgreement(story, 2);
    story.witness('replaced', last?.leader === next && story.isApplied(last.command, [old]));
  },
});
