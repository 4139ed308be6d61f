import { startWithPuppets, PuppetLeader, defineScenario, repeatTerm } from '#kit/lab3';

export default defineScenario({
  steps: ['B1'],
  points: 1,
  title: 'a follower saves new entries before it replies to its leader.',
  note: '12-raft-log#consistency-check',
  cites: 'Raft §5.3, Figure 2: AppendEntries 4',
  shape: 'story',
  finalCheck: { skip: 'step B1 requires only a follower, and the other servers are puppets' },
  witnesses: {
    many: 'n1 accepted AppendEntries requests with zero, one, several and a hundred entries',
    again: 'n1 accepted entries that it already had',
    older: "n1 accepted entries from a term older than its leader's",
  },
  async run(story) {
    const { dice } = story;
    startWithPuppets(story);
    const few = dice.integer(2, 5);
    const leader = new PuppetLeader(story, 'n2', 1, repeatTerm(1 + few + 100, 1));
    story.note(
      'The first entry arrives twice at the same instant, and then again with more entries.',
    );
    const empty = await leader.append(0, 0);
    for (let copy = 0; copy < 2; copy++) leader.appendLate(1, 0, 1);
    const replies = [
      empty,
      await leader.append(0, 1),
      await leader.append(1, few),
      await leader.append(1 + few, 100),
    ];
    story.witness('many', leader.isFollowed() && replies.every((reply) => reply === true));

    story.note('The entries that n1 already has arrive again, starting from the first.');
    const again = await leader.append(0, dice.integer(1, few));
    story.witness('again', again === true);

    story.note(
      'n3 is the leader of term 2. Its log has entries from term 1 that n1 has never seen.',
    );
    const next = new PuppetLeader(story, 'n3', 2, [...leader.log, 1, 1, 2]);
    await next.append(leader.log.length, 0);
    const older = await next.append(leader.log.length, 3);
    story.witness('older', next.isFollowed() && older === true);
    await story.sleep(20);
  },
});
