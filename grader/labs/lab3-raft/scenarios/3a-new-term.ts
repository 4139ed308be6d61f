import { defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['A1'],
  points: 1,
  title: 'a server votes again in a new term, but not in an older term.',
  note: '11-raft-elections#one-vote-per-term',
  cites: 'Raft §5.1, §5.2',
  shape: 'story',
  finalCheck: { skip: 'step A1 has no timers or elections' },
  witnesses: {
    voted: 'a server voted in six terms',
    old: 'a server that had voted replied to a candidate from an older term',
  },
  async run(story) {
    const { dice } = story;
    const puppets = ['n2', 'n3', 'n4', 'n5'];
    story.startServers(5, { puppets });
    let term = 0;
    let votes = 0;
    story.note('A series of candidates ask n1 for its vote, each in a newer term.');
    for (let round = 0; round < 6; round++) {
      const oldTerm = term;
      term += dice.integer(1, 3);
      const lastLogTerm = dice.integer(0, term - 1);
      const log = { lastLogTerm, lastLogIndex: lastLogTerm === 0 ? 0 : dice.integer(1, 9) };
      const [candidate = '', other = ''] = dice.shuffled(puppets);
      const reply = await story.puppet(candidate).requestVote('n1', { term, ...log });
      if (reply?.voteGranted) votes++;
      if (oldTerm === 0) continue;
      const old = await story.puppet(other).requestVote('n1', { term: oldTerm });
      story.witness('old', old !== undefined);
      // Only the term rules out this request, because its sender has n1's current vote.
      await story.puppet(candidate).requestVote('n1', { term: oldTerm });
    }
    story.witness('voted', votes === 6, `n1 was asked in 6 terms, and voted in ${votes}`);
  },
});
