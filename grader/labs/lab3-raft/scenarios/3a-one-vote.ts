import { defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['A1'],
  points: 1,
  title: 'in each term, a server votes only for the first candidate.',
  note: '11-raft-elections#one-vote-per-term',
  cites: 'Raft §5.2',
  shape: 'story',
  explores: ['lost', 'again', 'late'],
  finalCheck: { skip: 'step A1 has no timers or elections' },
  witnesses: {
    others: 'a server that had voted replied to three other candidates in that term',
    again: 'the server replied to a repeated request from the candidate that it had voted for',
    together: 'four candidates in a later term requested votes at once, and all got replies',
  },
  async run(story) {
    const { dice } = story;
    const candidates = dice.shuffled(['n2', 'n3', 'n4', 'n5']).map((id) => story.puppet(id));
    story.startServers(5, { puppets: candidates.map(({ id }) => id) });
    const term = dice.integer(1, 4);

    story.note(`Four candidates in term ${term} ask n1 for its vote, one after another.`);
    const answers = [];
    for (const one of candidates) answers.push(await one.requestVote('n1', { term }));
    const answered = answers.every((reply) => reply !== undefined);
    story.witness('others', answered && answers[0]?.voteGranted === true);

    story.note('The first candidate missed the reply and retries.');
    const again = await candidates[0]?.requestVote('n1', { term });
    story.witness('again', again !== undefined);

    story.note('In a later term, all four candidates request votes at once.');
    const later = term + dice.integer(1, 3);
    const all = await Promise.all(candidates.map((one) => one.requestVote('n1', { term: later })));
    story.witness('together', !all.includes(undefined));
  },
});
