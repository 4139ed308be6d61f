import { generateStorm } from '#harness';
import { defineScenario, startTraffic } from '#kit/lab3';

const BUSY = 1500;

export default defineScenario({
  steps: ['D3'],
  points: 1,
  title: "crashes leave no gap between a server's snapshot and its log.",
  note: '15-raft-snapshots#a-crash-between-two-saves',
  shape: 'swarm',
  seeds: 10,
  witnesses: {
    torn: 'a server crashed while saving a snapshot',
    restored: 'a server started from a snapshot after its second restart',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.on('torn', ({ cells }) => story.witness('torn', 'snapshot' in cells));
    story.on('probe', ({ life, name }) =>
      story.witness('restored', name === 'restore' && life > 2),
    );
    const victims = story.startServers(3, {
      snapshotEvery: dice.integer(1, 10),
      ...(dice.chance(0.3) && { snapshotAfter: dice.integer(0, 100) }),
    });
    nemesis.setDials({ loss: dice.chance(0.5) ? 0 : dice.between(0, 0.1) });
    for (const node of victims)
      nemesis.beginFault({ kind: 'slow-disk', node, factor: dice.integer(1, 8) });
    nemesis.schedulePlan(
      generateStorm(story.seed, { victims, from: 400, until: BUSY, gap: [100, 400] }),
    );
    // Random crashes rarely interrupt the saving of a snapshot, so schedule one that does.
    const after = dice.between(0.1, 0.9);
    let before = dice.integer(0, 3);
    story.on('save', ({ node, cells }) => {
      if ('snapshot' in cells && before-- === 0)
        void story.sleep(after).then(() => nemesis.crash(node, { for: 100 }));
    });
    const clients = startTraffic(story, { gap: 45 });
    await story.sleep(BUSY);
    clients.stop();
  },
});
