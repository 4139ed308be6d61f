import { startWithPuppets, PuppetLeader, defineScenario, repeatTerm } from '#kit/lab3';

export default defineScenario({
  steps: ['B1'],
  points: 1,
  title: 'a follower rejects entries that would leave a gap in its log.',
  note: '12-raft-log#consistency-check',
  cites: 'Raft §5.3, Figure 2: AppendEntries 2',
  shape: 'story',
  explores: ['lost', 'again', 'late'],
  finalCheck: { skip: 'step B1 requires only a follower, and the other servers are puppets' },
  witnesses: {
    gap: 'n1 rejected entries that started beyond the end of its log',
    filled: 'n1 accepted the entries once the gap was filled',
  },
  async run(story) {
    const { dice } = story;
    startWithPuppets(story);
    const held = dice.integer(0, 3);
    story.note(
      `n2 leads term 1, and n1 gets ${held} of its entries. n3 leads term 2, and has more.`,
    );
    const first = new PuppetLeader(story, 'n2', 1, repeatTerm(held, 1));
    await first.append(0, held);
    const missed = dice.integer(2, 5);
    const leader = new PuppetLeader(story, 'n3', 2, [...first.log, ...repeatTerm(missed, 1), 2, 2]);

    const end = leader.log.length;
    const beyond = [await leader.append(end, 0)];
    for (let prev = end - 2; prev > held; prev--) beyond.push(await leader.append(prev, 2));
    story.witness('gap', beyond.every((reply) => reply === false) && first.isFollowed());

    const filled = await leader.append(held, end - held);
    story.witness('filled', filled === true && leader.isFollowed());
    await story.sleep(20);
  },
});
