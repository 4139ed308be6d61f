import {
  defineScenario,
  PuppetLeader,
  repeatTerm,
  startWithPuppets,
  waitForApply,
} from '#kit/lab3';

export default defineScenario({
  steps: ['B3'],
  points: 1,
  title: "a late message never lowers a follower's commitIndex.",
  note: '12-raft-log#applying-entries',
  cites: 'Raft, Figure 2: AppendEntries 5',
  shape: 'story',
  witnesses: {
    late: 'n1 accepted AppendEntries with a lower leaderCommit than before',
    all: 'n1 applied all entries',
  },
  async run(story) {
    const { dice } = story;
    startWithPuppets(story);
    const leader = new PuppetLeader(story, 'n2', 1, repeatTerm(12, 1));
    const end = leader.log.length;
    const early = dice.integer(4, 8);
    await leader.append(0, early);
    for (const [prev, count] of dice.shuffled([
      [early, 0],
      [dice.integer(0, early - 1), 1],
    ] as const)) {
      leader.appendLate(dice.between(30, 60), prev, count, dice.integer(0, early - 1));
    }
    const accepted = await leader.append(early, end - early, dice.integer(early + 1, end - 1));
    await story.sleep(70);
    story.witness('late', accepted === true);
    await leader.append(end, 0, end);
    story.witness('all', await waitForApply(story, end));
    await story.sleep(20);
  },
});
