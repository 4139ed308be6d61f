import { reachAgreement, lastIndexOnDisk, defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['D1', 'D2'],
  points: 1,
  title: "a leader replaces a follower's conflicting entries without a snapshot.",
  note: '15-raft-snapshots#compaction',
  cites: 'Raft §5.3, §7',
  shape: 'story',
  extraRules: ['snapshot-when-needed'],
  witnesses: {
    parted: 'two servers had the same snapshot, followed by entries from different terms',
    replaced: 'one of those servers became leader, and the other accepted its entries',
  },
  async run(story) {
    const { dice, nemesis, world } = story;
    const ids = story.startServers(3, { ballast: 20_000 });
    for (let n = dice.integer(5, 9); n > 0; n--) await reachAgreement(story);
    await story.sleep(120);
    story.note('All servers snapshot their entire logs, and a different server becomes leader.');
    for (const id of ids) await story.takeSnapshot(id);
    const covered = lastIndexOnDisk(story, 'n1');
    const first = (await story.waitForLeader()) ?? 'n1';
    // If the leader stayed, the conflict would be in the snapshot's term: see `3d-same-term-tail`.
    const old = dice.pick(story.otherServers(first));
    await story.makeLeader(old);

    story.note(`${old} is cut off, and accepts commands that reach no other server.`);
    const term = story.leaderTerm();
    const cut = nemesis.isolate(old);
    // Take the last index from `propose`, not from the disk: a leader needn't save an entry until
    // it counts its own copy.
    let oldTail = 0;
    for (let n = dice.integer(1, 4); n > 0; n--)
      oldTail = (await story.propose(old))?.index ?? oldTail;
    const among = story.otherServers(old);
    const leader = (await story.waitForLeader({ above: term, among })) ?? '';
    for (let n = dice.integer(1, 4); n > 0; n--) await reachAgreement(story, 2);
    const [next = ''] = story.otherServers(old, leader);
    const tails = [Math.max(oldTail, lastIndexOnDisk(story, old)), lastIndexOnDisk(story, next)];
    story.witness('parted', story.isLeader(leader) && tails.every((last) => last > covered));

    story.note(`${old} is back, and ${leader} is cut off: only ${next} can lead.`);
    cut.end();
    const gone = nemesis.isolate(leader);
    await story.waitForLeader({ among: [next], above: story.leaderTerm() });
    const last = await reachAgreement(story, 2);
    story.witness('replaced', last?.leader === next && story.isApplied(last.command, [old]));
    gone.end();
    world.declareCalm();
  },
});
