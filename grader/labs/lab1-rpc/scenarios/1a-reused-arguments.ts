import { defineScenario } from '#kit/lab1';

export default defineScenario({
  steps: ['A3'],
  points: 2,
  title: 'a retry carries the same arguments as the first request.',
  note: '04-messages-and-rpc#timeouts',
  shape: 'story',
  witnesses: { retried: 'a call was executed on its first retry' },
  async run(story) {
    const { nemesis, dice } = story;
    story.addGivenBank({ think: dice.integer(0, 20) });
    story.note('The application changes its arguments as soon as it has made a call.');
    story.addNode('c1', { clients: 1, reusesArgs: true });
    for (const account of ['alice', 'bob']) {
      story.note(`The first request for a deposit to ${account} is lost.`);
      const memo = story.nextMemo();
      const lost = nemesis.drop({ from: 'c1', where: story.matchCalls(memo), times: 1 });
      await story.call('c1', 'deposit', { memo, account, amount: dice.integer(1, 50) });
      story.witness('retried', lost.count === 1 && story.isExecuted(memo));
    }
  },
});
