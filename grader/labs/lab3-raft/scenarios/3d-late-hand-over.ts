import {
  APPLY_TIMEOUT,
  defineScenario,
  lastIndexOnDisk,
  reachAgreement,
  snapshotIndexOnDisk,
  waitForApply,
} from '#kit/lab3';

const MAX_UNAPPLIED = 15;

export default defineScenario({
  steps: ['D1'],
  points: 1,
  title: 'a late call to snapshot still trims the log, and a repeated one does no harm.',
  note: '15-raft-snapshots#compaction',
  shape: 'story',
  extraRules: ['log-is-trimmed', 'thrifty-saves'],
  options: { logEntries: 50 },
  witnesses: {
    behind: 'a server saved a snapshot when its log already had later entries',
    twice: 'a service took a snapshot without having applied anything since its previous one',
  },
  async run(story) {
    const { dice } = story;
    story.on('durable', ({ node, cells }) => {
      const { lastIncludedIndex = 0 } = (cells['snapshot'] ?? {}) as { lastIncludedIndex?: number };
      const log = story.diskOf(node)['log'] as { entries?: unknown[] } | undefined;
      story.witness('behind', lastIncludedIndex > 0 && (log?.entries?.length ?? 0) > 0);
    });
    const after = dice.between(10, 80);
    const ids = story.startServers(3, { snapshotEvery: 5, snapshotAfter: after });
    await reachAgreement(story);
    story.world.declareCalm();
    for (let burst = 0; burst < 20; burst++) {
      const leader = (await story.waitForLeader()) ?? 'n1';
      for (let n = dice.integer(3, 6); n > 0; n--) void story.propose(leader);
      await story.sleep(dice.between(30, 80));
      // Entries stay in the log until they are applied, so don't run far ahead of a slow program.
      const due = lastIndexOnDisk(story, leader) - MAX_UNAPPLIED;
      if (!story.isApplied(due)) await waitForApply(story, due);
    }
    await reachAgreement(story);
    await story.sleep(after + 100);
    for (const id of [...ids, ...ids]) await story.takeSnapshot(id);
    await story.sleep(20);
    const isTaken = (): boolean =>
      ids.every((id) => snapshotIndexOnDisk(story, id) === story.lastApplied(id));
    if (!isTaken())
      await story.until(isTaken, APPLY_TIMEOUT, 'every server to save its latest snapshot');
    story.witness('twice', isTaken() && story.lastApplied('n1') > 0);
  },
});
