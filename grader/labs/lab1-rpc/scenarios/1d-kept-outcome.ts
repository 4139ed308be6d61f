import { defineScenario } from '#kit/lab1';

const INTENTS = 110;
/** The length of an owner name, which the next `setOwner` returns. */
const LENGTH = 5000;

export default defineScenario({
  steps: ['D4'],
  points: 1,
  title: 'a server discards results even if the application never forgets an earlier intent.',
  note: '05-exactly-once#forgetting',
  shape: 'story',
  seeds: 1,
  extraRules: ['bounds-server-memory'],
  witnesses: { executed: `the bank executed ${INTENTS} intents with large results` },
  async run(story) {
    story.addBank();
    story.addNode('c1', { durable: true });
    story.world.declareCalm();
    story.note('The application forgets every intent except the first.');
    for (let n = 1; n <= INTENTS; n++) {
      const memo = story.nextMemo();
      const owner = memo.padEnd(LENGTH, ' of the house');
      await story.intend('c1', memo, 'setOwner', { memo, account: 'joint', owner });
      await story.outcome('c1', memo);
      story.witness('executed', n === INTENTS && story.isExecuted(memo));
      if (n > 1) await story.forget('c1', memo);
    }
  },
});
