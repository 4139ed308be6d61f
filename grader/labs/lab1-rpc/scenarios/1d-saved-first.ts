import { defineScenario } from '#kit/lab1';

export default defineScenario({
  steps: ['D1'],
  points: 2,
  title: 'a client saves each intent before sending the first request for it.',
  note: '05-exactly-once#intents',
  cites: 'Gray 1978',
  shape: 'story',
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
  },
});
