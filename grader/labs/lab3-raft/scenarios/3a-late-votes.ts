import { defineScenario, PuppetVoter } from '#kit/lab3';

export default defineScenario({
  steps: ['A3'],
  points: 1,
  title: 'a vote counts only in the term in which it was cast.',
  note: '11-raft-elections#terms',
  cites: 'Raft §5.1, §5.2',
  shape: 'story',
  witnesses: {
    late: "a majority's votes reached a candidate after it had started a newer election",
    led: 'the candidate later won an election with votes from the correct term',
  },
  async run(story) {
    const { dice } = story;
    const ids = ['n2', 'n3', 'n4', 'n5'].slice(0, dice.pick([2, 4]));
    const puppets = ids.map((id) => story.puppet(id));
    story.startServers(ids.length + 1, { puppets: ids });
    const [first] = puppets;
    const asked = () =>
      first?.receivedRequests.filter(({ method }) => method === 'RequestVote') ?? [];

    story.note('n1 requests votes, and the replies are delayed.');
    await story.until(() => asked().length > 0, 2000);
    const term = asked()[0]?.args.term ?? 0;
    const newer = () => asked().some(({ args }) => args.term > term);
    story.witness('late', await story.until(newer, 2000));
    await story.sleep(dice.between(5, 100));

    story.note('n1 has started a new election. Now the votes from the first election arrive.');
    for (const puppet of puppets)
      for (const { method, args, call } of puppet.receivedRequests)
        if (method === 'RequestVote' && args.term === term)
          puppet.reply('n1', 'RequestVote', call, { term, voteGranted: true });
    await story.sleep(100);

    story.note('From now on, the other servers reply normally.');
    for (const puppet of puppets) new PuppetVoter(puppet).observeTerm(story.highestTerm());
    story.witness('led', (await story.waitForLeader({ within: 3000 })) !== undefined);
    await story.sleep(100);
  },
});
