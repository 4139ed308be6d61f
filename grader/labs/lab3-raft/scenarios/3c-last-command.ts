import { reachAgreement, defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['C1'],
  points: 2,
  title: 'if only one running server has the last command, the others get it.',
  note: '14-raft-persistence#recovering-the-log',
  cites: 'Raft §5.4.1',
  shape: 'story',
  witnesses: {
    alone: 'three of five servers committed a command before they crashed',
    taught: 'the other two servers applied that command',
  },
  async run(story) {
    const { dice } = story;
    story.startServers(5);
    for (let round = 1; round <= 2; round++) {
      await reachAgreement(story);
      const leader = (await story.waitForLeader()) ?? 'n1';
      const [a = '', b = '', c = '', d = ''] = dice.shuffled(story.otherServers(leader));

      story.note('Two servers crash. The others commit a command, and then crash too.');
      story.crash(a, b);
      const last = await reachAgreement(story, 3);
      story.crash(leader, c, d);
      await story.sleep(dice.between(20, 100));

      story.note('The two servers that lack the command restart, followed by one that has it.');
      story.restart(a, b);
      await story.sleep(dice.between(0, 700));
      const knows = dice.pick([leader, c, d]);
      story.restart(knows);
      story.world.declareCalm();
      await reachAgreement(story, 3);
      story.witness('alone', last !== undefined);
      story.witness('taught', last !== undefined && story.isApplied(last.command, [a, b]));
      story.restart(leader, c, d);
    }
  },
});
