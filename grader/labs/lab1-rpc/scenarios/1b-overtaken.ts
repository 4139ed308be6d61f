import { defineScenario, drawWrite, type BankStory } from '#kit/lab1';

/** Enough calls to overflow a server's fixed-size window of recent calls. */
const MANY = 140;

/**
 * If c1 is slow to send its requests, holds them and then delivers them all at once. Call this
 * right after starting the calls.
 */
async function gatherRequests(story: BankStory): Promise<void> {
  const isStalled = (): boolean => story.busyFor('c1') > 10;
  if (!(await story.until(isStalled, 10))) return;
  const held = story.nemesis.hold({ from: 'c1' });
  const end = story.now() + 3000;
  while (isStalled() && story.now() + story.busyFor('c1') < end)
    await story.sleep(story.busyFor('c1') + 5);
  held.lift();
  held.release();
}

/**
 * Keeps two calls pending while the same client completes many newer ones. One of the two loses its
 * requests, and the other loses its replies.
 */
async function overtakeOften(story: BankStory): Promise<void> {
  story.note(`Two calls stay pending while ${MANY} later ones are made.`);
  const [unheard, unanswered] = [story.nextMemo(), story.nextMemo()];
  story.nemesis.drop({ from: 'c1', where: story.matchCalls(unheard) });
  story.nemesis.drop({ from: 'bank', where: story.matchCalls(unanswered) });
  const calls = [unheard, unanswered].map((memo) =>
    story.call('c1', 'deposit', { memo, account: 'alice', amount: 1 }, { within: 3_600_000 }),
  );
  for (let left = MANY; left > 0; left -= 10) {
    const deposits = Array.from({ length: 10 }, () => story.deposit('c1', 1));
    await Promise.all([...deposits, gatherRequests(story)]);
  }
  story.nemesis.endAllFaults();
  await Promise.all(calls);
}

const CASES = {
  often: { seeds: [2], every: 8, name: '140 newer calls overtake two pending ones' },
};

export default defineScenario({
  steps: ['B4'],
  points: 4,
  title: 'a call is executed even if a newer call arrives first.',
  note: '05-exactly-once#keep-the-answer',
  shape: 'story',
  cases: CASES,
  witnesses: {
    overtaken: 'a call was executed after a later call by the same client',
    again: 'all four calls were retried after they had been executed',
  },
  async run(story) {
    const { nemesis, dice } = story;
    story.addBank({ think: dice.integer(10, 60) });
    story.addClients(['c1']);
    const memos = [story.nextMemo(), story.nextMemo(), story.nextMemo(), story.nextMemo()];
    const [first = '', ...later] = memos;

    story.note('Four calls start. Requests for the first are held back, and replies are lost.');
    const held = nemesis.hold({ from: 'c1', where: story.matchCalls(first) });
    const { askedAgain } = story.dropReplies(memos);
    const calls = memos.map((memo) => story.call('c1', ...drawWrite(story, memo)));
    await Promise.all([...calls.slice(1), gatherRequests(story)]);

    story.note('The three later calls have been answered. Now the first request arrives.');
    story.witness(
      'overtaken',
      later.every((memo) => story.isExecuted(memo)) && !story.isExecuted(first),
    );
    held.lift();
    held.release();
    await story.until(() => askedAgain.size === memos.length, 5000);
    story.witness('again', askedAgain.size === memos.length);
    nemesis.endAllFaults();
    await Promise.all(calls);
    if (story.isCase(CASES.often)) await overtakeOften(story);
  },
});
