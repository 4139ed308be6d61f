import { startWithPuppets, PuppetLeader, defineScenario, repeatTerm } from '#kit/lab3';

export default defineScenario({
  steps: ['B1'],
  points: 1,
  title: 'a follower removes a conflicting entry and all entries after it.',
  note: '12-raft-log#truncate-only-on-conflict',
  cites: 'Raft §5.3, Figure 2: AppendEntries 3',
  shape: 'story',
  finalCheck: { skip: 'step B1 requires only a follower, and the other servers are puppets' },
  witnesses: {
    refused: 'n1 rejected a request because its entry at prevLogIndex had a different term',
    cut: 'n1 truncated more entries than it received',
    replaced: 'n1 replaced entries with the same number of new ones',
    older: 'n1 replaced entries with ones from an older term',
  },
  async run(story) {
    const { dice } = story;
    startWithPuppets(story);
    const agreed = dice.integer(0, 3);
    const tail = dice.integer(4, 8);
    story.note('n2 is the leader of term 1. Only n1 receives its last entries.');
    const lost = new PuppetLeader(story, 'n2', 1, repeatTerm(agreed + tail, 1));
    await lost.append(0, lost.log.length);

    story.note('n3 is the leader of term 2, and lacks those entries.');
    const second = new PuppetLeader(story, 'n3', 2, [
      ...repeatTerm(agreed, 1),
      ...repeatTerm(3, 2),
    ]);
    const wrong = [await second.append(agreed + 2, 1), await second.append(agreed + 1, 0)];
    story.witness(
      'refused',
      wrong.every((reply) => reply === false),
    );
    await second.append(agreed, dice.integer(1, 3));
    await second.append(agreed, 3);
    story.witness('cut', second.isFollowed());

    story.note('n4 is the leader of term 3. It has one of those entries and two of its own.');
    const third = new PuppetLeader(story, 'n4', 3, [...repeatTerm(agreed, 1), 2, 3, 3]);
    const other = await third.append(agreed + 2, 1);
    story.witness('refused', other === false);
    await third.append(agreed + 1, 2);
    story.witness('replaced', third.isFollowed());

    story.note("n3 wins term 4 with its old log, so entries from term 2 replace n1's newer ones.");
    const fourth = new PuppetLeader(story, 'n3', 4, second.log);
    await fourth.append(agreed + 2, 1);
    await fourth.append(dice.integer(0, agreed + 1), fourth.log.length);
    story.witness('older', fourth.isFollowed());
    await story.sleep(20);
  },
});
