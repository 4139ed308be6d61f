import { defineScenario, drawWrite, type BankStory } from '#kit/lab1';
import { OVER_256, repeatInBatches } from '#kit/wide';

async function makeManyIntents(story: BankStory): Promise<void> {
  story.note(`${OVER_256} more intents follow. None is forgotten.`);
  await repeatInBatches(OVER_256, 8, async () => {
    const memo = story.nextMemo();
    await story.intend('c1', memo, 'deposit', { memo, account: 'alice', amount: 1 });
    await story.outcome('c1', memo);
  });
}

async function keepRefusal(story: BankStory): Promise<void> {
  story.note('The bank comes back and refuses an intent. Both nodes crash as that is reported.');
  story.nemesis.endAllFaults();
  const args = { memo: story.nextMemo(), account: 'alice' };
  const intend = () => story.intend('c1', 'close', 'closeAccount' as 'balance', args);
  await intend();
  await story.outcome('c1', 'close');
  story.nemesis.crash('bank');
  story.nemesis.crash('c1', { for: 50 });
  await story.sleep(51);

  story.note('Only the client restarts. The application submits the same intent again.');
  await intend();
  await story.outcome('c1', 'close');
}

const CASES = {
  manyIntents: { seeds: [2], every: 10, name: 'the client keeps 260 more outcomes' },
  refusal: { seeds: [4], every: 10, name: 'the saved outcome is a refusal' },
};

export default defineScenario({
  steps: ['D3'],
  points: 2,
  title: 'a restarted client returns a saved outcome without a new request.',
  note: '05-exactly-once#intents',
  cites: 'Saltzer, Reed & Clark 1984',
  shape: 'story',
  cases: CASES,
  witnesses: { again: 'the client reported its outcomes again while the bank was down' },
  async run(story) {
    const { nemesis, dice } = story;
    story.addBank({ think: dice.integer(0, 20) });
    story.addNode('c1', { durable: true });
    const memos = Array.from({ length: dice.integer(2, 4) }, () => story.nextMemo());
    const outcomes = () => Promise.all(memos.map((memo) => story.outcome('c1', memo)));

    story.note('The client reports the outcomes of a few intents.');
    for (const memo of memos) await story.intend('c1', memo, ...drawWrite(story, memo));
    await outcomes();
    if (story.isCase(CASES.manyIntents)) await makeManyIntents(story);

    story.note('Both nodes crash. Only the client restarts, and it is asked for the outcomes.');
    nemesis.crash('bank');
    const away = dice.between(30, 300);
    nemesis.crash('c1', { for: away });
    await story.sleep(away + 1);
    await outcomes();
    story.witness('again');
    if (story.isCase(CASES.refusal)) await keepRefusal(story);
  },
});
