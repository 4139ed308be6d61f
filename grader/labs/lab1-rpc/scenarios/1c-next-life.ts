import { defineScenario, type BankStory } from '#kit/lab1';
import { OVER_256, restartAgainAndAgain } from '#kit/wide';

/** Makes a call, and returns how long after its first request the server began to work on it. */
async function measureLag(story: BankStory, think: number): Promise<number> {
  const memo = story.nextMemo();
  let arrivedAt: number | undefined;
  let steppedAt: number | undefined;
  story.on('deliver', ({ node, from, message, at }) => {
    if (node === 'bank' && story.memoOf(message, from, node) === memo) arrivedAt ??= at;
  });
  story.on('probe', ({ at }) => void (steppedAt ??= arrivedAt && at));
  await story.call('c2', 'deposit', { memo, account: 'alice', amount: 1 });
  return Math.max(0, (steppedAt ?? 0) - (arrivedAt ?? 0) - think);
}

const LONG_WAIT = { within: 3_600_000 };

const makeThreeCalls = (
  story: BankStory,
  [a = '', b = '', c = '']: readonly string[],
  amount: number,
): Promise<unknown>[] => [
  story.call('c1', 'transfer', { memo: a, from: 'alice', to: 'bob', amount }, LONG_WAIT),
  story.call('c1', 'setOwner', { memo: b, account: 'joint', owner: 'alice' }, LONG_WAIT),
  story.call('c1', 'deposit', { memo: c, account: 'carol', amount }, LONG_WAIT),
];

const CASES = {
  crashAfter: { seeds: [1], every: 2, name: 'the second crash follows the retried call' },
  manyRestarts: { seeds: [2], every: 10, name: 'the bank restarts 260 times' },
};

export default defineScenario({
  steps: ['C1'],
  points: 5,
  title: 'a restarted server returns the same result as before the crash.',
  note: '05-exactly-once#one-save',
  shape: 'story',
  cases: CASES,
  witnesses: {
    later: 'the bank replied to a call that it had executed before a restart',
    midway: 'the bank crashed while a call was in progress',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const [think, amount] = [dice.integer(40, 120), dice.integer(10, 50)];
    story.addBank({ think });
    story.addClients(['c1', 'c2']);
    await story.deposit('c1', amount);
    // c2 completes more calls than c1 will, to catch a server with one watermark for all clients.
    for (let left = 7; left > 0; left--) await story.deposit('c2', 1);
    const lag = await measureLag(story, think);

    const done = [story.nextMemo(), story.nextMemo(), story.nextMemo()];
    const midway = story.nextMemo();
    let [working, entered] = [false, 0];
    story.on('durable', ({ life }) => void (entered = life));
    story.on('deliver', ({ node, from, message }) => {
      working ||= node === 'bank' && story.memoOf(message, from, node) === midway;
    });
    story.on('send', ({ node, life, to, message }) => {
      const memo = node === 'bank' ? story.memoOf(message, node, to) : undefined;
      story.witness('later', done.includes(memo ?? '') && life > 1);
    });

    story.note('Three calls are executed, and their replies are lost.');
    const lost = nemesis.drop({ from: 'bank', where: story.matchCalls(...done) });
    const calls = makeThreeCalls(story, done, amount);
    await story.until(() => done.every((memo) => story.isExecuted(memo)));

    story.note('While the bank works on a fourth, it crashes.');
    calls.push(story.call('c2', 'deposit', { memo: midway, account: 'bob', amount }, LONG_WAIT));
    await story.until(() => working);
    await story.sleep(lag + think * dice.between(0.1, 0.8));
    story.witness('midway', !story.isExecuted(midway) && entered === 1);
    nemesis.crash('bank', { for: dice.between(50, 400) });
    await story.sleep(dice.between(400, 1000));
    if (story.isCase(CASES.crashAfter)) await story.until(() => story.isExecuted(midway));

    story.note('The bank crashes again soon after its restart.');
    nemesis.crash('bank', { for: dice.between(50, 400) });
    await story.sleep(400);
    if (story.isCase(CASES.manyRestarts)) await restartAgainAndAgain(story, 'bank', OVER_256);
    await story.call('c2', 'setOwner', { account: 'joint', owner: 'bob' });
    await story.deposit('c2', amount);
    lost.lift();
    nemesis.endAllFaults();
    await Promise.all(calls);
  },
});
