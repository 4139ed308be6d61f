import { defineScenario, sendStrangeMessages } from '#kit/lab1';

/** Enough calls to exceed the memory limit if the server keeps all deposit IDs or read results. */
const CALLS = 5600;
const BATCH_SIZE = 8;

export default defineScenario({
  steps: ['C2'],
  points: 1,
  title: 'after thousands of calls, a server no longer stores their IDs.',
  note: '05-exactly-once#forgetting',
  shape: 'story',
  seeds: 1,
  extraRules: ['bounds-server-memory'],
  witnesses: { many: `${CALLS} calls ended` },
  async run(story) {
    story.addBank();
    story.addClients(['c1']);
    story.note('The bank crashes before answering the first call, whose request is duplicated.');
    const memo = story.nextMemo();
    const copy = story.nemesis.holdCopy({ from: 'c1', where: story.matchCalls(memo), times: 1 });
    story.nemesis.crashAtEndOfSave('bank', 50, () => story.isExecuted(memo));
    await story.call('c1', 'deposit', { memo, account: 'alice', amount: 1 });
    story.world.declareCalm();
    // Reads add no ledger entry, but a server may still store their results.
    const makeCall = (i: number) => (i < 2 ? story.balance('c1') : story.deposit('c1', 1));
    for (let made = 0; made < CALLS; made += BATCH_SIZE)
      await Promise.all(Array.from({ length: BATCH_SIZE }, (_, i) => makeCall(i)));
    story.witness('many');
    copy.release();
    await story.sleep(100);
    await sendStrangeMessages(story);
  },
});
