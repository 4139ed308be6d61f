import { defineScenario } from '#kit/lab1';

export default defineScenario({
  steps: ['B2'],
  points: 5,
  title: 'a duplicate request gets the result of the first execution.',
  note: '05-exactly-once#keep-the-answer',
  cites: 'Helland 2012',
  shape: 'story',
  witnesses: {
    twice: 'the bank replied twice to one call',
    declined: 'a declined transfer was retried',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const amount = dice.integer(10, 50);
    // If `begin` took time, an early retry could arrive during it, which needs step B3.
    story.addBank();
    story.addClients(['c1', 'c2']);
    await story.deposit('c1', amount);

    const memo = story.nextMemo();
    let replies = 0;
    story.on('send', ({ node, to, message }) => {
      if (node === 'bank' && story.memoOf(message, node, to) === memo) replies++;
    });
    story.note('A transfer empties the account. Its reply is lost, and its client is cut off.');
    const lost = nemesis.drop({ from: 'bank', where: story.matchCalls(memo) });
    const transfer = story.call('c1', 'transfer', { memo, from: 'alice', to: 'bob', amount });
    await story.until(() => lost.count > 0);
    const cut = nemesis.cut('c1', 'bank');

    story.note('A second client makes a deposit, which may or may not cover the transfer.');
    await story.deposit('c2', dice.chance(0.5) ? amount : amount - dice.integer(1, 9));

    story.note('The partition heals, so the first client can retry.');
    await story.sleep(dice.between(0, 500));
    cut.end();
    nemesis.endAllFaults();
    await transfer;
    story.witness('twice', replies > 1);

    story.note('A transfer is declined for insufficient funds, and the reply is lost.');
    const declined = story.nextMemo();
    const { askedAgain } = story.dropReplies([declined]);
    const args = { memo: declined, from: 'dave', to: 'bob', amount };
    await story.call('c1', 'transfer', args);
    story.witness('declined', askedAgain.size === 1);
  },
});
