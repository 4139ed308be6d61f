import { reachAgreement, defineScenario } from '#kit/lab3';

/** The servers' clock rates, relative to simulated time. */
const RATES = [0.8, 1, 1.25];

export default defineScenario({
  steps: ['C2'],
  earlierStep: 'A3',
  points: 1,
  title: 'a leader that was paused follows the new leader.',
  note: '11-raft-elections#stepping-down',
  cites: 'Raft §5.1; §5.6',
  shape: 'story',
  witnesses: {
    slept:
      'the other servers elected a leader, crashed, and elected one again while the old ' +
      'leader was paused',
    woke: 'the old leader resumed with a pending proposal and followed the new leader',
  },
  async run(story) {
    const { dice, nemesis, world } = story;
    const ids = story.startServers(3);
    for (const [i, rate] of dice.shuffled(RATES).entries())
      nemesis.beginFault({ kind: 'skew', node: ids[i] ?? '', rate });
    for (let round = 1; round <= 2; round++) {
      await reachAgreement(story);
      const old = (await story.waitForLeader()) ?? 'n1';
      const others = dice.shuffled(story.otherServers(old));

      story.note('The leader is paused just as commands are proposed to it.');
      const asleep = nemesis.pause(old);
      const asked = Array.from({ length: dice.integer(1, 3) }, () => story.propose(old));
      const first = await story.waitForLeader({ above: story.leaderTerm(), among: others });
      await reachAgreement(story, 2);

      story.note('The other servers crash, restart and continue.');
      story.crash(...others);
      await story.sleep(dice.between(20, 100));
      story.restart(...others);
      const second = await story.waitForLeader({ above: story.leaderTerm(), among: others });
      const last = await reachAgreement(story, 2);
      story.witness('slept', first !== undefined && second !== undefined && last !== undefined);

      story.note('It wakes.');
      asleep.end();
      const taken = await Promise.all(asked);
      world.declareCalm();
      await reachAgreement(story);
      const follows = last !== undefined && story.isApplied(last.command, [old]);
      story.witness('woke', follows && taken.some((one) => one !== undefined));
    }
  },
});
