import { reachAgreement, defineScenario, snapshotIndexOnDisk } from '#kit/lab3';

const CASES = {
  serverDown: { seeds: [2], every: 2, name: 'one server needs a snapshot from before the restart' },
};

export default defineScenario({
  steps: ['D3'],
  points: 1,
  title: 'a restarted server keeps its saved snapshot, and can send it to other servers.',
  note: '15-raft-snapshots#restarting-from-a-snapshot',
  cites: 'Raft §7',
  shape: 'story',
  cases: CASES,
  witnesses: {
    found:
      'a server with a snapshot on disk crashed without having saved one since its last restart',
    short: 'a server crashed before a leader had been elected',
  },
  async run(story) {
    const { dice, world } = story;
    const saved = new Map<string, number>();
    story.on('durable', ({ node, life, cells }) => {
      if ('snapshot' in cells) saved.set(node, life);
    });
    story.on('crash', ({ node, life }) => {
      const own = saved.get(node) === life;
      story.witness('found', !own && snapshotIndexOnDisk(story, node) > 0);
    });
    const ids = story.startServers(3);
    // This server stays down until the others restart, so they must send it a snapshot from disk.
    if (story.isCase(CASES.serverDown)) story.crash(dice.pick(ids));
    for (let n = dice.integer(6, 12); n > 0; n--) await reachAgreement(story);
    await story.sleep(100);
    story.note('The running servers take a snapshot. No more snapshots are taken after this.');
    for (const id of ids) await story.takeSnapshot(id);
    for (let round = 1; round <= 3; round++) {
      for (let n = dice.integer(0, 2); n > 0; n--) await reachAgreement(story);
      story.crash(...ids);
      await story.sleep(dice.between(10, 50));
      story.restart(...dice.shuffled(ids));
      story.note('The servers immediately crash and restart again.');
      await story.sleep(dice.between(1, 100));
      story.witness('short', story.leader() === undefined);
      story.crash(...ids);
      story.restart(...dice.shuffled(ids));
      world.declareCalm();
      await reachAgreement(story);
    }
  },
});
