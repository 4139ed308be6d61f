import type { Plain } from '#harness';
import { reachAgreement, defineScenario } from '#kit/lab3';

const isPreVote = (message: Plain): boolean => {
  const { kind, method } = message as { kind?: string; method?: string };
  return kind === 'rpc' && method === 'PreVote';
};

export default defineScenario({
  steps: ['E1'],
  points: 1,
  title: 'a server that lacks a committed entry neither wins a pre-vote nor delays an election.',
  note: '23-raft-challenges#pre-vote',
  cites: 'Ongaro, dissertation §9.6',
  shape: 'story',
  extraRules: [
    'starts-election',
    'pre-vote-first',
    'pre-vote-up-to-date',
    'refuses-while-led',
    'pre-vote-changes-nothing',
  ],
  witnesses: {
    asked:
      'a server requested a pre-vote from a server with one more entry, while there was no ' +
      'leader',
    next: 'the server with the longer log became leader',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(3, { preVote: true });
    await reachAgreement(story);
    const leader = (await story.waitForLeader()) ?? '';
    const [behind = '', other = ''] = dice.shuffled(story.otherServers(leader));
    const cut = nemesis.isolate(behind);
    const last = await reachAgreement(story, 2);
    story.note(`${leader} crashes. ${behind} lacks its last entry, and requests pre-votes first.`);
    // Skew a clock so that `behind` times out first. If its pre-vote requests wrongly reset the
    // election timer on `other`, then `other` never starts an election.
    const clock = dice.chance(0.5) ? { node: other, rate: 0.3 } : { node: behind, rate: 4 };
    const skew = nemesis.beginFault({ kind: 'skew', ...clock });
    story.crash(leader);
    cut.end();
    story.on('deliver', ({ node, from, message }) => {
      const asked = isPreVote(message) && from === behind && node === other;
      story.witness('asked', asked && last !== undefined && !story.isApplied(last.index, [behind]));
    });
    await story.sleep(dice.between(1400, 1600));
    skew.end();
    await story.waitForLeader({ among: [other] });
    story.witness('next', story.isLeader(other));
  },
});
