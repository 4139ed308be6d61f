import { defineScenario, parsePreVote, type RaftStory } from '#kit/lab3';

const TERM = 1;
/** High enough not to collide with other call numbers. */
const PRE_VOTE_CALL = 2_000_000;

const CASES = {
  refused: { seeds: [2, 4], every: 4, name: 'the other servers refuse its pre-votes' },
  candidate: { seeds: [3, 4], every: 4, name: 'the server has voted for itself' },
};

/** Grants n1's pre-votes for `TERM`. It gets a refusal for later terms, or else no reply. */
function answerPreVotes(story: RaftStory): void {
  let grants = 0;
  story.on('send', ({ node, to, message }) => {
    const { call, term } = parsePreVote(message) ?? {};
    if (node !== 'n1' || call === undefined) return;
    const voteGranted = term === TERM;
    if (!voteGranted && !story.isCase(CASES.refused)) return;
    // A program may expect a grant to carry the voter's term, or the requested one. Try both.
    const isOldTerm = voteGranted && grants++ % 4 < 2;
    const reply = { term: isOldTerm ? TERM - 1 : TERM, voteGranted };
    story.nemesis.forge(to, node, {
      kind: 'rpc-reply',
      method: 'PreVote',
      call,
      delivery: -1,
      reply,
    });
  });
}

export default defineScenario({
  steps: ['E1'],
  points: 0,
  title: 'a server keeps its vote while it requests and answers pre-votes.',
  note: '23-raft-challenges#pre-vote',
  cites: 'Ongaro, dissertation §9.6',
  shape: 'story',
  seeds: 4,
  cases: CASES,
  witnesses: {},
  async run(story) {
    story.startServers(3, { puppets: ['n2', 'n3'], preVote: true });
    const rival = story.puppet('n3');
    answerPreVotes(story);
    if (story.isCase(CASES.candidate)) await story.until(() => story.termOf('n1') >= TERM, 5000);
    else await story.puppet('n2').requestVote('n1', { term: TERM });

    story.note('Nobody wins, so n1 starts a pre-vote. Then an old request from n3 arrives.');
    const isPreVoting = story.watchForCampaign();
    await story.until(isPreVoting, 2500);
    await story.sleep(story.dice.between(10, 100));
    await rival.requestVote('n1', { term: TERM });

    story.note('n3 asks for a pre-vote, and then a copy of its old request arrives.');
    const args = { term: TERM + 1, candidateId: 'n3', lastLogIndex: 0, lastLogTerm: 0 };
    story.nemesis.forge('n3', 'n1', { kind: 'rpc', method: 'PreVote', call: PRE_VOTE_CALL, args });
    // By now, n1's own pre-vote has timed out too.
    await story.sleep(1300);
    await rival.requestVote('n1', { term: TERM });
  },
});
