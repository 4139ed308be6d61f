import { hasCommandOnDisk, defineScenario, witnessApplied } from '#kit/lab3';

export default defineScenario({
  steps: ['B3'],
  points: 1,
  title: 'a group of servers without a majority commits nothing.',
  note: '12-raft-log#committing-entries',
  cites: 'Raft §5.3',
  shape: 'story',
  witnesses: {
    two: 'only the leader and one follower had a command on disk for some time',
    healed: 'all servers applied a command after the network had healed',
  },
  async run(story) {
    const { dice, nemesis } = story;
    const count = dice.pick([4, 5]);
    story.startServers(count);
    const leader = (await story.waitForLeader()) ?? '';
    const [friend = '', ...rest] = dice.shuffled(story.otherServers(leader));
    if (dice.chance(0.5)) await story.proposeToLeader();
    await story.sleep(dice.between(0, 100));
    story.note(`${leader} leads, but can reach only ${friend}. More commands are proposed.`);
    nemesis.partition([leader, friend], rest);
    const alone = [];
    for (let n = dice.integer(1, 4); n > 0; n--) alone.push(await story.propose(leader));
    await story.sleep(dice.between(200, 1000));
    const held = alone.every(
      (one) =>
        one &&
        story.serverIds.filter((id) => hasCommandOnDisk(story, id, one.command)).length === 2,
    );
    story.witness('two', held);
    witnessApplied(story, 'healed', 1);
  },
});
