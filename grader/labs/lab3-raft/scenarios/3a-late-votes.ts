import { defineScenario, parseReply, PuppetVoter } from '#kit/lab3';

/**
 * A candidate sees an old vote only if its election timer expires before the call times out. With
 * the recommended timeouts, that happens in about one election in five.
 */
const MAX_ELECTIONS = 20;

export default defineScenario({
  steps: ['A3'],
  points: 1,
  title: 'a vote counts only in the term in which it was cast.',
  note: '11-raft-elections#comparing-terms',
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
    const lastTerm = () => asked().at(-1)?.args.term ?? 0;
    let seenVotes = 0;
    story.on('deliver', ({ message, late }) => {
      if (!late && parseReply(message)?.method === 'RequestVote') seenVotes++;
    });

    story.note('n1 requests votes, and the replies are delayed.');
    await story.until(() => asked().length > 0, 2000);
    for (let round = 0; round < MAX_ELECTIONS && seenVotes < ids.length; round++) {
      const term = lastTerm();
      if (!(await story.until(() => lastTerm() > term, 2000))) break;
      story.witness('late');
      story.note(`n1 has started a new election. Now the votes from term ${term} arrive.`);
      seenVotes = 0;
      for (const puppet of puppets)
        for (const { method, args, call } of puppet.receivedRequests)
          if (method === 'RequestVote' && args.term === term)
            puppet.reply('n1', 'RequestVote', call, { term, voteGranted: true });
      await story.sleep(10);
    }
    await story.sleep(100);

    story.note('From now on, the other servers reply normally.');
    for (const puppet of puppets) new PuppetVoter(puppet).observeTerm(story.highestTerm());
    story.witness('led', (await story.waitForLeader({ within: 3000 })) !== undefined);
    await story.sleep(100);
  },
});
