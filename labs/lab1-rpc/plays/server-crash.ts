/** Part C: the server crashes. */
import type { Play } from '#kit';
import { definePlay, savesBooksWith } from './define.ts';

const nextLife = definePlay({
  id: 'next-life',
  step: 'B2',
  extraRules: ['at-most-once'],
  opening:
    'The bank runs your server (or the reference solution). It makes a deposit, but the reply ' +
    'is lost. Then it crashes (╳) and restarts (●), and c1 retries.',
  question:
    'The bank has not received this call since its restart. How many deposits will there be?',
  choices: ['None', 'One', 'Two'],
  correct: 'Two',
  correctIfFixed: 'One',
  isDecisive: (event) => event.type === 'deliver' && event.node === 'bank' && event.life === 2,
  answer:
    'One, if the server saved to disk which calls it has executed. A variable is enough for ' +
    'part B, but a crash erases it, and the server then makes a second deposit.',
  async run(story) {
    story.addBank();
    story.addClients(['c1']);
    story.nemesis.drop({ from: 'bank', kind: 'reply', times: 1 });
    const deposit = story.deposit('c1');
    await story.sleep(20);
    story.nemesis.crash('bank', { for: 100 });
    await deposit;
  },
});

const tornMoment = definePlay({
  id: 'torn-moment',
  step: 'C1',
  opening:
    'The bank runs your server (or the reference solution). Its disk is slow, so a save takes ' +
    '40 ms. The bank crashes in the middle of a save.',
  question: 'Is the deposit in the ledger when the bank restarts?',
  choices: [
    'Yes, all of it',
    'No, none of it',
    'Half of it',
    'All of it or none of it, unpredictably',
  ],
  correct: 'All of it or none of it, unpredictably',
  isDecisive: (event) => event.type === 'torn',
  answer:
    "All of it or none of it. The timeline shows which happened in this run, but the bank can't " +
    'know in advance. If the bank saves the ledger and its cached results together, either both ' +
    'survive or neither does, and both cases are correct.',
  async run(story) {
    story.addBank();
    story.addClients(['c1']);
    story.nemesis.beginFault({ kind: 'slow-disk', node: 'bank', factor: 40 });
    const deposit = story.deposit('c1');
    await story.sleep(25);
    story.nemesis.crash('bank', { for: 100 });
    await deposit;
  },
});

const unknownOutcome = definePlay({
  id: 'told-unknown',
  step: 'C3',
  opening:
    'alice pays bob 10, with the payment ID p1 and a deadline of 200 ms. The reply is lost, so ' +
    'she gets "unknown". She submits the same payment again, as a new call with a new call ID.',
  question: 'alice had 30. What is left: 30, 20 or 10?',
  choices: ['30', '20', '10'],
  correct: '20',
  isDecisive: savesBooksWith(3),
  answer:
    '20. The two calls have different call IDs but the same payment ID, p1. The bank recognizes ' +
    "the payment, so the second call moves no money and returns the first call's receipt.",
  async run(story) {
    story.addBank();
    story.addClients(['c1'], 2);
    await story.deposit('c1', 30);
    const pay = { payment: 'p1', from: 'alice', to: 'bob', amount: 10 };
    const replies = story.nemesis.drop({ from: 'bank', kind: 'reply' });
    await story.call('c1', 'putPayment', pay, { within: 200, client: 1 });
    replies.lift();
    await story.call('c1', 'putPayment', pay);
  },
});

export const serverCrash: readonly Play[] = [nextLife, tornMoment, unknownOutcome];
