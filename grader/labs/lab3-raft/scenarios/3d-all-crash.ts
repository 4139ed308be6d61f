import { reachAgreement, defineScenario, snapshotIndexOnDisk, varyClusterSize } from '#kit/lab3';

export default defineScenario({
  steps: ['D3'],
  points: 1,
  title: 'restarted servers continue from their snapshots, and keep their logs short.',
  note: '15-raft-snapshots#restarting-from-a-snapshot',
  cites: 'Raft §7',
  shape: 'story',
  extraRules: ['log-is-trimmed'],
  options: { logEntries: 22 },
  witnesses: {
    restored: 'all services were restored from snapshots after a restart, twice',
    behind: 'a server crashed with log entries after its snapshot',
  },
  async run(story) {
    const { dice, world } = story;
    const restored = new Map<string, Set<number>>();
    story.on('probe', ({ node, life, name }) => {
      if (name !== 'restore') return;
      restored.set(node, (restored.get(node) ?? new Set()).add(life));
      story.witness(
        'restored',
        story.serverIds.every((id) => (restored.get(id)?.size ?? 0) >= 2),
      );
    });
    const ids = story.startServers(varyClusterSize(story), { snapshotEvery: dice.integer(3, 8) });
    for (let round = 1; round <= 3; round++) {
      for (let n = dice.integer(8, 12); n > 0; n--) await reachAgreement(story);
      story.note('All servers crash, and then restart one at a time.');
      for (const id of ids) {
        const log = story.diskOf(id)['log'] as { entries?: unknown[] } | undefined;
        story.witness('behind', snapshotIndexOnDisk(story, id) > 0 && !!log?.entries?.length);
      }
      story.crash(...ids);
      await story.sleep(dice.between(10, 100));
      for (const id of dice.shuffled(ids)) {
        story.restart(id);
        await story.sleep(dice.between(0, 50));
      }
      world.declareCalm();
    }
  },
});
