import { defineScenario, JUNK, type BankStory } from '#kit/lab1';

async function replyAfterRestart(story: BankStory): Promise<void> {
  const { nemesis } = story;
  story.note('A new client makes a call, restarts before the reply arrives, and calls again.');
  story.addClients(['c2']);
  const stale = nemesis.hold({ to: 'c2', kind: 'reply' });
  void story.deposit('c2');
  await story.until(() => stale.count > 0);
  stale.lift();
  nemesis.crash('c2', { for: 50 });
  await story.sleep(51);
  const memo = story.nextMemo();
  const fresh = nemesis.hold({ to: 'c2', where: story.matchCalls(memo) });
  const call = story.call('c2', 'balance', { memo, account: 'bob' });
  await story.until(() => fresh.count > 0);

  story.note('Malformed datagrams and the old reply arrive ahead of the new reply.');
  for (const junk of JUNK) nemesis.forge('bank', 'c2', junk);
  stale.release();
  await story.sleep(10);
  fresh.lift();
  fresh.release();
  await call;
}

const CASES = {
  restart: { seeds: [6], every: 10, name: 'a reply arrives after its client has restarted' },
};

export default defineScenario({
  steps: ['A1'],
  points: 4,
  title: 'each call gets its own reply, even if replies arrive out of order.',
  note: '04-messages-and-rpc#match-replies',
  shape: 'story',
  cases: CASES,
  witnesses: {
    crossed: 'the replies to the first two calls arrived out of order',
    late: 'a stale reply to the first call arrived while only the third was pending',
    together: 'the replies to two calls were delivered at the same moment',
  },
  async run(story) {
    const { nemesis, dice } = story;
    story.addGivenBank();
    story.addClients(['c1'], 2);
    const [first, second, third] = [story.nextMemo(), story.nextMemo(), story.nextMemo()];
    const replies: (string | undefined)[] = [];
    story.on('deliver', ({ node, from, message }) => {
      if (node !== 'c1') return;
      const memo = story.memoOf(message, from, node);
      story.witness('crossed', memo === first && replies.includes(second));
      const open = story.openCalls;
      story.witness('late', memo === first && !open.has(first) && open.has(third));
      replies.push(memo);
    });

    story.note('The first request is duplicated, and the network holds back both replies.');
    const twice = nemesis.holdCopy({ from: 'c1', where: story.matchCalls(first), times: 1 });
    const reply = nemesis.hold({ from: 'bank', where: story.matchCalls(first), times: 1 });
    const others = nemesis.hold({ from: 'bank', where: story.matchCalls(first) });
    const amount = dice.integer(1, 50);
    const deposit = story.call('c1', 'deposit', { memo: first, account: 'alice', amount });
    await story.until(() => twice.count > 0);
    twice.release();
    const other = { memo: second, account: 'bob', amount: amount + 1 };
    await story.call('c1', 'deposit', other, { client: 1 });
    await story.until(() => others.count > 0);
    reply.release();
    await deposit;

    story.note('The second reply to the first call arrives just after a third call starts.');
    const query = { memo: third, account: dice.pick(['alice', 'bob']) };
    const balance = story.call('c1', 'balance', query);
    await story.sleep(dice.between(0.1, 0.9));
    others.release();
    await balance;
    others.lift();

    story.note('Two deposits are answered at the same moment.');
    const pair = [story.nextMemo(), story.nextMemo()];
    const both = nemesis.hold({ from: 'bank', where: story.matchCalls(...pair) });
    const deposits = pair.map((memo, i) =>
      story.call('c1', 'deposit', { memo, account: 'carol', amount: amount + i }),
    );
    await story.until(() => both.count >= pair.length);
    both.lift();
    both.release();
    story.witness('together', both.count >= pair.length);
    await Promise.all(deposits);
    if (story.isCase(CASES.restart)) await replyAfterRestart(story);
  },
});
