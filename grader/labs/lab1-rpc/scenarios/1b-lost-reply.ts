import { defineScenario, drawWrite, type BankStory } from '#kit/lab1';
import { OVER_128 } from '#kit/wide';

/** The length of a long owner name: about a third of the maximum datagram size. */
const LONG_NAME = 20_000;

async function loseLongReplies(story: BankStory): Promise<void> {
  story.note(`A call returns a very long name. Its first ${OVER_128} replies are lost.`);
  await story.call('c1', 'setOwner', { account: 'joint', owner: 'alice'.padEnd(LONG_NAME, '.') });
  const memo = story.nextMemo();
  const lost = story.nemesis.drop({ from: 'bank', where: story.matchCalls(memo) });
  const args = { memo, account: 'joint', owner: 'bob' };
  const call = story.call('c1', 'setOwner', args, { within: 300_000 });
  await story.until(() => lost.count >= OVER_128, 280_000);
  story.nemesis.endAllFaults();
  await call;
}

async function loseRefusal(story: BankStory): Promise<void> {
  story.note('A call is for a method that the bank does not offer. Its first reply is lost.');
  const memo = story.nextMemo();
  story.nemesis.drop({ from: 'bank', where: story.matchCalls(memo), times: 1 });
  await story.call('c1', 'closeAccount' as 'balance', { memo, account: 'alice' });
}

const CASES = {
  longReply: { seeds: [2], every: 10, name: 'a very long reply is lost 130 times' },
  refusal: { seeds: [4], every: 10, name: 'the refusal of an unknown method is lost' },
};

export default defineScenario({
  steps: ['B2'],
  points: 2,
  title: 'a call is executed only once, even if the reply is lost.',
  note: '05-exactly-once#name-the-call',
  cites: 'Birrell & Nelson 1984, §3.1',
  shape: 'story',
  cases: CASES,
  witnesses: { again: 'a duplicate request arrived after its call had been executed' },
  async run(story) {
    const { nemesis } = story;
    // If `begin` took time, an early retry could arrive during it, which needs step B3.
    story.addBank();
    story.addClients(['c1']);

    const memos = [story.nextMemo(), story.nextMemo(), story.nextMemo()];
    const { askedAgain } = story.dropReplies(memos);
    for (const [i, memo] of memos.entries()) {
      story.note(`Call ${i + 1} of 3: replies are lost until the client retries.`);
      await story.call('c1', ...drawWrite(story, memo));
    }
    story.witness('again', askedAgain.size === 3);
    nemesis.endAllFaults();
    if (story.isCase(CASES.longReply)) await loseLongReplies(story);
    if (story.isCase(CASES.refusal)) await loseRefusal(story);
  },
});
