import { defineScenario, MAX_OPEN } from '#kit/lab1';

const CASES = {
  longDeadline: { seeds: [4], every: 10, name: 'a call has more time than the default' },
};

export default defineScenario({
  steps: ['A2'],
  points: 2,
  title: 'a call that gets no reply returns `unknown` at its deadline.',
  note: '04-messages-and-rpc#every-call-ends',
  shape: 'story',
  extraRules: ['ends-by-deadline'],
  cases: CASES,
  witnesses: { executed: 'a call was executed but returned unknown' },
  async run(story) {
    const { nemesis, dice } = story;
    story.addGivenBank();
    story.addClients(['c1']);
    const amount = dice.integer(1, 50);

    story.note('One call goes to a nonexistent server.');
    await story.deposit('c1', amount, { to: 'closed-bank', within: dice.integer(100, 3500) });

    story.note('One call is executed, but all of its replies are lost.');
    const memo = story.nextMemo();
    nemesis.drop({ from: 'bank', where: story.matchCalls(memo) });
    const args = { memo, account: 'alice', amount };
    const { status } = await story.call('c1', 'deposit', args, { within: dice.integer(100, 6000) });
    story.witness('executed', status === 'unknown' && story.isExecuted(memo));

    story.note('One call is answered long before its deadline, which then passes.');
    await story.balance('c1', 'alice', { within: 500 });
    await story.sleep(1000);

    story.note('Several unanswered calls overlap. The first has the default deadline.');
    const calls = [story.deposit('c1', amount, { to: 'closed-bank' })];
    while (calls.length < 4) {
      await story.sleep(dice.between(0, 1000));
      calls.push(story.deposit('c1', amount, { to: 'closed-bank', within: dice.between(1, 5000) }));
    }
    await Promise.all(calls);

    story.note(`${MAX_OPEN} calls overlap. Each has less time than the last, down to 0 ms.`);
    const crowd = [];
    for (let left = MAX_OPEN - 1; left >= 0; left--) {
      crowd.push(story.deposit('c1', amount, { to: 'closed-branch', within: 50 * left }));
      await story.sleep(10);
    }
    await Promise.all(crowd);
    if (!story.isCase(CASES.longDeadline)) return;

    story.note('One call has more time than the default.');
    await story.deposit('c1', amount, { to: 'closed-bank', within: 25_000 });
  },
});
