import { reachAgreement, defineScenario, varyClusterSize } from '#kit/lab3';

export default defineScenario({
  steps: ['C1'],
  points: 2,
  title: 'committed commands survive a crash of all servers.',
  note: '14-raft-persistence#after-a-restart',
  cites: 'Raft §5, Figure 2 (persistent state)',
  shape: 'story',
  witnesses: {
    all: 'all servers were down at once three times, each time after committing a command',
    relived:
      'each server applied the first command, and applied it again after each of three restarts',
  },
  async run(story) {
    const { dice, world } = story;
    const lives = new Map<string, number>();
    story.on('probe', ({ node, name, data }) => {
      if (name !== 'apply' || (data as { index: number }).index !== 1) return;
      lives.set(node, (lives.get(node) ?? 0) + 1);
      story.witness(
        'relived',
        story.serverIds.every((id) => lives.get(id) === 4),
      );
    });
    const ids = story.startServers(varyClusterSize(story));
    let agreed = 0;
    for (let round = 1; round <= 3; round++) {
      for (let n = dice.integer(1, 3); n > 0; n--) await reachAgreement(story);
      const last = await reachAgreement(story);
      agreed += last ? 1 : 0;

      story.note('All servers crash, and then restart one at a time.');
      story.crash(...dice.shuffled(ids));
      story.witness('all', story.serversUp().length === 0 && agreed === 3);
      await story.sleep(dice.between(20, 200));
      for (const id of dice.shuffled(ids)) {
        story.restart(id);
        await story.sleep(dice.between(0, 60));
      }
      world.declareCalm();
    }
    await reachAgreement(story);
  },
});
