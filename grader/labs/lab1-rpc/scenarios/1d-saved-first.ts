import { defineScenario, type BankStory } from '#kit/lab1';

async function intendDuringOutage(story: BankStory): Promise<void> {
  story.note('A second client gets an intent for a branch that is down, and one for the bank.');
  story.addNode('c2', { durable: true, reusesArgs: true });
  story.world.declareCalm();
  const intend = (name: string, to: string) =>
    story.intend('c2', name, 'deposit', { account: 'bob', amount: 10 }, to);
  // These names are valid, but trip up a client that uses a plain object as a map.
  const waiting = 'constructor';
  const finished = 'toString';
  await intend(waiting, 'branch');
  const outcomes = [story.outcome('c2', waiting), story.outcome('c2', waiting)];
  await intend(finished, 'bank');
  await story.outcome('c2', finished);

  story.note('The application submits both intents again. Much later, the branch starts.');
  await intend(waiting, 'branch');
  await intend(finished, 'bank');
  await story.sleep(300_000);
  story.addBank({}, 'branch');
  story.nemesis.endAllFaults();
  await Promise.all([...outcomes, story.outcome('c2', finished)]);
}

const CASES = {
  outage: { seeds: [2], every: 10, name: 'an intent waits for a bank that is down' },
};

export default defineScenario({
  steps: ['D1'],
  points: 2,
  title: 'a client saves each intent before its first request, and then carries it out.',
  note: '05-exactly-once#intents',
  cites: 'Gray 1978',
  shape: 'story',
  extraRules: ['keeps-trying', 'quiet-after-end'],
  cases: CASES,
  witnesses: { together: 'two intents were accepted before the bank had executed either' },
  async run(story) {
    const { nemesis, dice } = story;
    story.addBank({ think: dice.integer(0, 20) });
    story.addNode('c1', { durable: true });
    const intend = async (memo: string): Promise<void> => {
      const args = { memo, account: 'alice', amount: dice.integer(1, 50) };
      await story.intend('c1', `rent ${memo}`, 'deposit', args);
    };

    story.note('A client gets two intents, and one request is lost. No node crashes.');
    const memos = [story.nextMemo(), story.nextMemo()];
    nemesis.drop({ from: 'c1', kind: 'request', times: 1 });
    await Promise.all(memos.map(intend));
    story.witness('together', !memos.some((memo) => story.isExecuted(memo)));
    await Promise.all(memos.map((memo) => story.outcome('c1', `rent ${memo}`)));

    story.note('After both have finished, it gets a third intent.');
    const last = story.nextMemo();
    await intend(last);
    await story.outcome('c1', `rent ${last}`);
    if (story.isCase(CASES.outage)) await intendDuringOutage(story);
  },
});
