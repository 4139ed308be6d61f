import { reachAgreement, defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['C2'],
  points: 1,
  title: 'a server restarts correctly, even if it crashed during a save.',
  note: '14-raft-persistence#save-before-you-reply',
  shape: 'story',
  witnesses: {
    old: 'a crash interrupted a save, and none of its data reached the disk',
    new: 'a crash interrupted a save, but all of its data reached the disk',
    leader: 'a leader crashed during a save',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.on('torn', ({ node, kept }) => {
      story.witness(kept ? 'new' : 'old');
      story.witness('leader', node === saving);
    });
    let saving = '';
    const ids = story.startServers(3);
    for (const node of ids)
      nemesis.beginFault({ kind: 'slow-disk', node, factor: dice.integer(1, 10) });
    for (let round = 0; round < 6; round++) {
      await reachAgreement(story, 2);
      const leader = (await story.waitForLeader()) ?? 'n1';
      saving = leader;
      const node = dice.chance(0.5) ? leader : dice.pick(ids);
      const [nth, after] = [dice.integer(1, 2), dice.between(0, 1)];
      const crash = { kind: 'crash', node } as const;
      nemesis.beginFaultWhen({ event: 'save', node, nth, after }, crash, dice.between(30, 300));
      for (let n = dice.integer(2, 4); n > 0; n--) void story.propose(leader);
      await story.sleep(dice.between(20, 200));
    }
  },
});
