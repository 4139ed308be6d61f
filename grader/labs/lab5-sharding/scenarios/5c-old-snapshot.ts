import {
  copySteps,
  defineScenario,
  fillLog,
  matchConfirmations,
  varyGroupSize,
  type ShardStory,
} from '#kit/lab5';

const CASES = {
  lostReplies: {
    seeds: [2],
    every: 4,
    shuffle: 'lost replies',
    name: 'a reply to each migration step is lost',
  },
};

export default defineScenario({
  steps: ['C1'],
  points: 1,
  title: 'stale and repeated migration requests do no harm, even after a restart.',
  note: '19-sharding#stale-requests-and-fencing',
  shape: 'story',
  cases: CASES,
  witnesses: { late: 'a duplicate of each migration step arrived after a snapshot restore' },
  async run(story) {
    story.startCluster({ groups: 2, servers: varyGroupSize(story), controllers: 2 });
    story.startClients(['c1', 'c2', 'c3'], 4);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g2');
    await Promise.all([story.append('c1'), story.append('c3')]);
    const old = copySteps(story);
    await story.move(0, 'g1');
    old.lift();
    // c3 caches the current map, which will be stale by its next call.
    await story.append('c3');
    const { g1 = [] } = story.serversOf(['g1']);
    // In a group of three, one server misses this migration and learns of it from a snapshot.
    const behind = g1[2];
    const cut = behind === undefined ? undefined : story.nemesis.isolate(behind);
    await story.move(0, 'g2');
    await story.append('c1');
    await fillLog(story, 'c2', 'g1');
    if (cut) {
      cut.end();
      await story.waitForProgress(() => new Set(g1.map((id) => story.lastApplied(id))).size === 1);
      await story.compareCopies();
    }
    let isRestored = false;
    story.on('probe', ({ node, name }) => (isRestored ||= g1.includes(node) && name === 'restore'));
    story.crash(...g1);
    story.restart(...g1);
    await story.sleep(20);
    for (const copy of old.copies) {
      copy.release();
      await story.sleep(20);
    }
    story.witness('late', isRestored && old.isComplete());
    await story.append('c3');
    // k2 doesn't know that the latest migration has finished, so it may repeat that one first.
    await story.move(0, 'g1', 'k2');
    await story.append('c1');
    if (story.isCase(CASES.lostReplies)) await repeatEachStep(story);
  },
});

/** Loses a reply to each step of a migration. Stale requests arrive while the shard is frozen. */
async function repeatEachStep(story: ShardStory): Promise<void> {
  const old = copySteps(story);
  await story.move(0, 'g2');
  await story.move(0, 'g1');
  old.lift();
  await story.append('c1');
  const steps = ['FreezeShard', 'InstallShard', 'DeleteShard'] as const;
  const move = story.move(0, 'g2');
  for (const step of steps) {
    const lost = story.nemesis.drop(matchConfirmations(step));
    await story.waitForProgress(() => lost.count > 0);
    if (step === 'FreezeShard') {
      old.release();
      await story.sleep(100);
    }
    lost.lift();
  }
  await move;
}
