import { defineScenario, drawWrite, MAX_OPEN, type BankStory } from '#kit/lab1';
import { OVER_1024 } from '#kit/wide';

/** Long enough for over a thousand requests, since a client must retry at least every 2 s. */
const LONG_WAIT = 2_100_000;

async function loseThousandRequests(story: BankStory): Promise<void> {
  story.note('A call has a very long deadline, and over a thousand of its requests are lost.');
  const lost = story.nemesis.drop({ from: 'c1' });
  const call = story.balance('c1', 'alice', { within: LONG_WAIT + 10_000 });
  await story.until(() => lost.count >= OVER_1024, LONG_WAIT);
  story.nemesis.endAllFaults();
  await call;
}

/** Newer calls have earlier deadlines, so a call that waits for its turn ends while it waits. */
async function callSilentServers(story: BankStory): Promise<void> {
  story.note('Many calls go to two nonexistent servers. Meanwhile, one call goes to the bank.');
  const unanswered = Array.from({ length: MAX_OPEN - 1 }, (_, i) =>
    story.balance('c1', 'alice', {
      to: i % 8 === 1 ? 'closed-branch' : 'closed-bank',
      within: 7500 - 200 * i,
    }),
  );
  await story.sleep(story.dice.between(2000, 3000));
  await Promise.all([...unanswered, story.balance('c1')]);
  await story.sleep(2000);
}

const CASES = {
  silentServers: { seeds: [1], every: 2, name: 'many calls go to servers that do not exist' },
  manyLosses: { seeds: [2], every: 10, name: 'over a thousand requests are lost' },
};

export default defineScenario({
  steps: ['A3', 'A4'],
  points: 4,
  title: 'a client retries each unanswered call until the call ends, and then stops.',
  note: '04-messages-and-rpc#timeouts',
  cites: 'Birrell & Nelson 1984, §3.1',
  shape: 'story',
  extraRules: ['keeps-trying', 'quiet-after-end'],
  cases: CASES,
  witnesses: {
    request: 'a request was lost',
    reply: 'two replies to one call were lost',
    cut: 'a partition occurred while a call was pending',
  },
  async run(story) {
    const { nemesis, dice } = story;
    story.addGivenBank({ think: dice.integer(0, 20) });
    story.addClients(['c1']);

    story.note('The first request is lost.');
    const requests = nemesis.drop({ from: 'c1', kind: 'request', times: 1 });
    await story.deposit('c1', dice.integer(1, 50));
    story.witness('request', requests.count === 1);

    story.note('Two replies to the next call are lost, so the given server executes it again.');
    const memo = story.nextMemo();
    const replies = nemesis.drop({ from: 'bank', where: story.matchCalls(memo), times: 2 });
    await story.call('c1', ...drawWrite(story, memo));
    story.witness('reply', replies.count === 2);

    story.note('The network is partitioned for about five seconds.');
    nemesis.cut('c1', 'bank');
    const last = story.balance('c1');
    await story.sleep(dice.between(4500, 5500));
    story.witness('cut', story.openCalls.size === 1);
    nemesis.endAllFaults();
    await last;
    await story.sleep(2000);
    if (story.isCase(CASES.silentServers)) await callSilentServers(story);
    if (story.isCase(CASES.manyLosses)) await loseThousandRequests(story);
  },
});
