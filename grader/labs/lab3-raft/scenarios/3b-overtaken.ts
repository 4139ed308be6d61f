import { startWithPuppets, PuppetLeader, defineScenario, repeatTerm } from '#kit/lab3';

export default defineScenario({
  steps: ['B1'],
  points: 1,
  title: 'a late AppendEntries message does not remove entries from the log.',
  note: '12-raft-log#truncate-only-on-conflict',
  cites: 'Raft, Figure 2: AppendEntries 3 and 4',
  shape: 'story',
  finalCheck: { skip: 'step B1 requires only a follower, and the other servers are puppets' },
  witnesses: {
    short: 'n1 received a delayed request after acknowledging later entries',
    heartbeat: 'n1 received a delayed heartbeat after acknowledging entries that were sent later',
  },
  async run(story) {
    const { dice } = story;
    startWithPuppets(story);
    const leader = new PuppetLeader(story, 'n2', 1, repeatTerm(12, 1));
    const end = leader.log.length;
    const begun = dice.integer(0, 4);
    await leader.append(0, begun);
    for (const kind of dice.shuffled(['short', 'heartbeat'] as const)) {
      const [prev, count] = [dice.integer(0, begun), kind === 'short' ? dice.integer(1, 4) : 0];
      const late = dice.between(60, 120);
      story.note(`A ${kind} message is delayed by ${Math.round(late)} ms. Later ones overtake it.`);
      leader.appendLate(late, prev, count);
      const rest = await leader.append(begun, end - begun);
      story.witness(kind, rest === true && leader.isFollowed());
      await story.sleep(late + 20);
    }
    await leader.append(end, 0);
    await story.sleep(20);
  },
});
