import { defineScenario, type BankStory } from '#kit/lab1';

/**
 * The number of batches in each phase. The `SHORT` phase has small results and client crashes. The
 * `LONG` phase has large results and no crashes.
 */
const SHORT = 6;
const LONG = 55;
const BATCH_SIZE = 2;
/** The length of a long owner name, which the next `setOwner` returns. */
const LENGTH = 5000;

const intend = (story: BankStory, memo: string, owner = 'alice'): Promise<void> =>
  story.intend('c1', memo, 'setOwner', { memo, account: 'joint', owner });

async function crashClient(story: BankStory): Promise<void> {
  const down = story.dice.between(30, 300);
  story.nemesis.crash('c1', { for: down });
  await story.sleep(down + 1);
}

/**
 * Checks that an outcome is saved before it's reported, by crashing the client `after` ms later.
 */
async function crashAfterOutcome(story: BankStory, memo: string, after: number): Promise<void> {
  const refused = story.nextMemo();
  const args = { memo: refused, account: 'joint', amount: 1 };
  await story.intend('c1', refused, 'closeAccount' as 'deposit', args);
  const askedAt = story.now();
  await story.outcome('c1', refused);
  let hasReturned = false;
  story.on('return', ({ method }) => void (hasReturned ||= method === 'outcome'));
  // If the client is slow, delay the bank so that `outcome` is called before the reply arrives.
  const asking = story.now() - askedAt;
  if (asking > 25) story.nemesis.crash('bank', { for: 2 * asking });
  await intend(story, memo);
  void story.outcome('c1', memo);
  await story.until(() => hasReturned);
  const down = story.nemesis.crash('bank');
  if (after > 0) await story.sleep(after);
  await crashClient(story);
  await Promise.all([memo, refused].map((one) => story.outcome('c1', one)));
  story.witness('lives');
  down.end();
  await story.forget('c1', refused);
}

/** An intent that starts just as a reply arrives must survive a crash. */
async function intendRightAfterReply(
  story: BankStory,
  answered: string,
  next: string,
): Promise<void> {
  let hasArrived = false;
  story.on('deliver', ({ node, from, message }) => {
    if (hasArrived || node !== 'c1' || story.memoOf(message, from, node) !== answered) return;
    hasArrived = true;
    void intend(story, next, 'bob');
  });
  let isAsked = false;
  story.on('deliver', ({ node, from, message }) => {
    isAsked ||= node === 'bank' && story.memoOf(message, from, node) === next;
  });
  await intend(story, answered);
  await story.until(() => isAsked);
  story.witness('between', hasArrived);
  // Keep the client down until the bank has executed `next`. Otherwise, with a slow bank, requests
  // sent after the restart could be executed first.
  story.nemesis.crash('c1');
  await story.until(() => story.isExecuted(next), 4000);
  await story.sleep(story.dice.between(30, 300));
  story.nemesis.endAllFaults();
  await story.sleep(1);
  await Promise.all([answered, next].map((memo) => story.outcome('c1', memo)));
}

/**
 * Calls `forget` on two intents before the bank has executed them. The client must still complete
 * both, even if it crashes.
 */
async function forgetBeforeExecution(story: BankStory, memo: string, length = 0): Promise<void> {
  const lost = story.nemesis.drop({ from: 'c1' });
  // The second `setOwner` returns the name set by the first. If that name is long, the memory check
  // can detect a result that is never discarded.
  const memos = [memo, story.nextMemo()];
  for (const one of memos) await intend(story, one, one.padEnd(length, ' of the house'));
  await story.sleep(story.dice.between(0, 100));
  for (const one of memos) await story.forget('c1', one);
  story.witness('unfinished', !story.isExecuted(memo));
  if (story.dice.chance(0.5)) await crashClient(story);
  await story.sleep(story.dice.between(0, 500));
  lost.lift();
  story.nemesis.endAllFaults();
  await story.until(() => memos.every((one) => story.isExecuted(one)), 8000);
  // Give the client time to receive the reply and save its state.
  await story.sleep(story.dice.between(20, 100));
  await crashClient(story);
  story.world.declareCalm();
  await story.sleep(5000);
}

type Batch = { readonly late?: number; readonly length?: number };

/**
 * Runs a batch of intents and calls `forget` on each. `late` is how many of them to keep until the
 * client has crashed and restarted.
 */
async function batch(story: BankStory, { late = 0, length = 0 }: Batch): Promise<void> {
  const memos = Array.from({ length: BATCH_SIZE }, () => story.nextMemo());
  const forget = async (some: readonly string[]): Promise<void> => {
    for (const memo of some) await story.forget('c1', memo);
  };
  await Promise.all(memos.map((memo) => intend(story, memo, memo.padEnd(length, ' of the house'))));
  await Promise.all(memos.map((memo) => story.outcome('c1', memo)));
  await forget(memos.slice(late));
  if (late === 0) return;
  await crashClient(story);
  await Promise.all(memos.slice(0, late).map((memo) => story.outcome('c1', memo)));
  await forget(memos.slice(0, late));
}

/** No crash follows, because a crash would stop a retry loop that the reply failed to stop. */
async function forgetAndWait(story: BankStory): Promise<void> {
  story.note('One more unfinished intent is forgotten, and the client stays up.');
  const memo = story.nextMemo();
  story.nemesis.cut('c1', 'bank');
  await intend(story, memo);
  await story.forget('c1', memo);
  story.nemesis.endAllFaults();
  await story.sleep(5000);
}

/** Outcomes that haven't been forgotten yet must survive a crash. */
async function forgetBetweenCrashes(story: BankStory): Promise<void> {
  const { dice } = story;
  story.note(`${SHORT * BATCH_SIZE} intents finish and are forgotten between crashes.`);
  const crashes = dice.shuffled([0, 1, 2, 3, 4]).slice(0, 2);
  for (let n = 0; n < SHORT; n++) {
    await batch(story, { late: crashes.includes(n) ? dice.integer(1, BATCH_SIZE) : 0 });
  }
}

/** Neither the client nor the bank may keep the results of forgotten intents. */
async function forgetLargeResults(story: BankStory): Promise<void> {
  const long = story.isCase(CASES.long) ? LONG : 2;
  story.note(`${long * BATCH_SIZE} more intents follow, with large results.`);
  for (let n = 0; n < long; n++) await batch(story, { length: LENGTH });
  story.witness('long', long === LONG);
  story.nemesis.endAllFaults();
  await story.sleep(5000);
}

const CASES = {
  long: { seeds: [1], every: 2, name: '110 large results are forgotten' },
  staysUp: { seeds: [2], every: 2, name: 'a client forgets an intent, and stays up' },
};

export default defineScenario({
  steps: ['D4'],
  points: 2,
  title: 'a client keeps each outcome across restarts, and deletes it when told to forget it.',
  note: '05-exactly-once#forgetting',
  cites: 'Saltzer, Reed & Clark 1984',
  shape: 'story',
  extraRules: ['bounds-client-memory', 'bounds-server-memory', 'quiet-after-end'],
  cases: CASES,
  witnesses: {
    lives: 'an outcome was reported before and after a restart',
    between: 'a client crashed soon after a reply, and its next call was executed',
    unfinished: 'an intent was forgotten before the bank had executed it',
    long: `the large results of ${LONG * BATCH_SIZE} calls were forgotten`,
  },
  async run(story) {
    const { dice } = story;
    const memos = [story.nextMemo(), story.nextMemo()] as const;
    const [answered, next, unwanted] = [story.nextMemo(), story.nextMemo(), story.nextMemo()];
    story.addBank();
    story.addNode('c1', { durable: true });

    story.note('Twice, both nodes crash just as an outcome is reported, and the bank stays down.');
    await crashAfterOutcome(story, memos[0], 0);
    await crashAfterOutcome(story, memos[1], dice.between(0, 2));

    story.note('A new intent starts right after a reply, and then the client crashes.');
    await intendRightAfterReply(story, answered, next);
    for (const memo of [...memos, answered, next]) await story.forget('c1', memo);

    story.note('An intent is forgotten while the bank cannot be reached.');
    await forgetBeforeExecution(story, unwanted);

    await forgetBetweenCrashes(story);
    await forgetLargeResults(story);

    story.note('Two large intents are forgotten while the bank cannot be reached.');
    await forgetBeforeExecution(story, story.nextMemo(), LENGTH);
    if (story.isCase(CASES.staysUp)) await forgetAndWait(story);
  },
});
