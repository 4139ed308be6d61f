import { defineScenario } from '#kit/lab1';

export default defineScenario({
  steps: ['A5'],
  points: 2,
  title: 'a call ends by its deadline, and returns `refused` only if the server refused it.',
  note: '04-messages-and-rpc#unknown',
  cites: 'Saltzer, Reed & Clark 1984',
  shape: 'story',
  extraRules: ['ends-by-deadline', 'quiet-after-end'],
  witnesses: {
    executed: 'a call was executed but returned unknown',
    late: 'a server started while a call to it was pending',
  },
  async run(story) {
    const { nemesis, dice } = story;
    story.addGivenBank();
    story.addClients(['c1']);
    const soon = () => dice.between(0, 50);
    const args = { account: 'alice', amount: dice.integer(1, 50) };

    story.note('One call goes to a nonexistent server.');
    const toNobody = async () => {
      await story.sleep(soon());
      await story.call('c1', 'deposit', args, {
        to: 'closed-bank',
        within: dice.integer(2200, 3500),
      });
    };
    story.note('One call has a deadline of 0 ms.');
    const atOnce = () => story.call('c1', 'deposit', args, { to: 'closed-bank', within: 0 });
    story.note('One call is for a method that the bank does not offer.');
    const unknownMethod = async () => {
      await story.sleep(soon());
      await story.call('c1', 'closeAccount' as 'deposit', args, {
        within: dice.integer(2200, 5000),
      });
    };
    story.note('One call is executed, but all of its replies are lost.');
    const memo = story.nextMemo();
    nemesis.drop({ from: 'bank', where: story.matchCalls(memo) });
    const lostReplies = async () => {
      await story.sleep(soon());
      const within = dice.integer(1500, 3500);
      const outcome = await story.call('c1', 'deposit', { memo, ...args }, { within });
      story.witness('executed', outcome.status === 'unknown' && story.isExecuted(memo));
    };
    story.note('One call goes to a server that starts four seconds late.');
    const tooSoon = async () => {
      await story.sleep(soon());
      const late = story.deposit('c1', args.amount, { to: 'branch' });
      await story.sleep(dice.between(3800, 4200));
      story.witness('late', story.openCalls.size > 0);
      story.addGivenBank({}, 'branch');
      nemesis.endAllFaults();
      await late;
    };
    await Promise.all([toNobody(), atOnce(), unknownMethod(), lostReplies(), tooSoon()]);
    await story.sleep(2000);
  },
});
