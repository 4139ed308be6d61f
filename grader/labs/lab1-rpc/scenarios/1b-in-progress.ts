import { defineScenario, drawWrite, type BankStory } from '#kit/lab1';
import { drawDuration } from '#kit/wide';

/** Picks a processing time in ms. The longest catches a server whose in-progress marker expires. */
function pickThinkTime(story: BankStory): number {
  if (story.isCase(CASES.quick)) return 300;
  if (story.isCase(CASES.slow)) return 150_000;
  return Math.round(drawDuration(story.dice, 300, 30_000));
}

/** Each call has its own client, because overlapping calls from one client need step B4. */
async function overlapCalls(story: BankStory): Promise<void> {
  story.note('Requests from two clients reach a second bank at the same moment.');
  const nodes = ['c2', 'c3'];
  story.addBank({ think: 100 }, 'branch');
  story.addClients(nodes);
  const held = nodes.map((from) => story.nemesis.hold({ from, kind: 'request' }));
  const calls = nodes.map((node) => story.deposit(node, 1, { to: 'branch' }));
  await story.until(() => held.every(({ count }) => count > 0));
  story.nemesis.endAllFaults();
  await Promise.all(calls);
}

const CASES = {
  quick: { seeds: [1], name: 'the bank works on a call for 300 ms' },
  slow: { seeds: [2], name: 'the bank works on a call for 150 seconds' },
  twoClients: { seeds: [4], every: 10, name: "two clients' requests arrive together" },
};

export default defineScenario({
  steps: ['B3'],
  points: 5,
  title: 'a server does not execute a call again while the call is running.',
  note: '05-exactly-once#in-progress',
  shape: 'story',
  explores: ['lost', 'again', 'late'],
  finalCheck: { skip: 'the bank is too slow, and a duplicate after a newer write needs step B4' },
  cases: CASES,
  witnesses: { early: 'a duplicate request arrived while the call was in progress' },
  async run(story) {
    const { nemesis, dice } = story;
    const think = pickThinkTime(story);
    story.addBank({ think });
    story.addClients(['c1']);
    const memo = story.nextMemo();
    let requests = 0;
    let copied = false;
    story.on('deliver', ({ node, from, message }) => {
      if (node !== 'bank' || story.memoOf(message, from, node) !== memo) return;
      if (!story.isExecuted(memo)) story.witness('early', ++requests > 1);
      // Deliver duplicates while the bank processes the call, including in its last millisecond.
      if (requests > 1 || copied) return;
      copied = true;
      for (const after of [dice.between(5, 20), dice.between(50, 200), think - 1]) {
        nemesis.forge(from, node, message, after);
      }
    });

    story.note(`The bank works on a call for ${think} ms, and duplicates arrive meanwhile.`);
    const { askedAgain } = story.dropReplies([memo]);
    const call = story.call('c1', ...drawWrite(story, memo), { within: think + 10_000 });
    await story.until(() => askedAgain.size > 0, think + 60_000);
    story.note('All replies so far were lost, and the client has retried.');
    nemesis.endAllFaults();
    await call;
    // If the server wrongly accepted a duplicate, give it time to finish executing. We normally
    // wait for a read, but a very slow bank would miss the read's deadline, so then we sleep.
    await (think > 500 ? story.sleep(think) : story.balance('c1'));
    if (story.isCase(CASES.twoClients)) await overlapCalls(story);
  },
});
