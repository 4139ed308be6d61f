/** Part B: duplicate requests, caused by retries and by the network. */
import type { Play } from '#kit';
import { definePlay, savesBooksWith } from './define.ts';

const secondAnswer = definePlay({
  id: 'second-answer',
  step: 'A3',
  extraRules: ['correct-result'],
  opening:
    'alice has 10, and c1 transfers all of it to bob. The bank runs the given server, not ' +
    'yours. It moves the money, but its reply is lost, so c1 retries.',
  question: 'The money has been transferred. Will c1 be told "done" or "declined"?',
  choices: ['Done', 'Declined'],
  correct: 'Declined',
  isDecisive: savesBooksWith(3),
  answer:
    'Declined, because the second execution found an empty account. The money moved only once, ' +
    'but the reply is wrong. A retry must get the result of the first execution.',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1']);
    await story.deposit('c1');
    story.nemesis.drop({ from: 'bank', kind: 'reply', times: 1 });
    await story.call('c1', 'transfer', { from: 'alice', to: 'bob', amount: 10 });
  },
});

const inProgress = definePlay({
  id: 'in-progress',
  step: 'A3',
  extraRules: ['at-most-once'],
  opening:
    'The bank takes 700 ms to process a request. Nothing is lost, but c1 times out and retries ' +
    'while the bank is still working on the first request. The bank runs the given server, not ' +
    'yours.',
  question:
    'When the retry arrives, the ledger is still empty. How many deposits will the bank make?',
  choices: ['None', 'One', 'Two'],
  correct: 'Two',
  correctIfFixed: 'One',
  isDecisive: savesBooksWith(1),
  answer:
    "Two. Checking the ledger or a list of executed calls wouldn't help, because a call that is " +
    'still in progress appears in neither. No message was lost in this run.',
  answerIfFixed:
    "One: your client waited long enough and didn't retry. A slower server would still cause a " +
    'retry. Add --solution to the command to watch a client that retries.',
  async run(story) {
    story.addGivenBank({ think: 700 });
    story.addClients(['c1']);
    await story.deposit('c1');
    await story.sleep(2000);
  },
});

const ghost = definePlay({
  id: 'ghost',
  step: 'A3',
  extraRules: ['at-most-once'],
  opening:
    'c1 sets the owner of the account "shop" to alice, and later to bob. The network delivers a ' +
    'duplicate of the first request an hour later. The bank runs the given server, not yours.',
  question: 'Who owns the shop in the end?',
  choices: ['alice', 'bob', 'Nobody'],
  correct: 'alice',
  isDecisive: savesBooksWith(3),
  answer:
    'alice, because the stale duplicate overwrote the newer change. A duplicate can arrive long ' +
    'after its call has ended, and the bank still must not execute it.',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1']);
    const copies = story.nemesis.holdCopy({ from: 'c1', kind: 'request', times: 1 });
    await story.call('c1', 'setOwner', { account: 'shop', owner: 'alice' });
    await story.call('c1', 'setOwner', { account: 'shop', owner: 'bob' });
    await story.sleep(3_600_000);
    copies.release();
    await story.sleep(100);
  },
});

const overtaken = definePlay({
  id: 'overtaken',
  step: 'B4',
  opening:
    'A client has two pending deposits: 10 for alice, then 20 for bob. The first request is ' +
    'delayed, so the second arrives first. The bank runs your server (or the reference ' +
    'solution).',
  question:
    'The bank has answered the second call. Now the first request arrives. Is it a duplicate?',
  choices: ['Yes: its sequence number is lower', 'No: it has never been executed'],
  correct: 'No: it has never been executed',
  isDecisive: savesBooksWith(2),
  answer:
    'No. The call has never been executed, so the server must execute it now. A lower sequence ' +
    "number doesn't prove that the server has seen a call, so remembering only the highest " +
    'number is not enough.',
  async run(story) {
    story.addBank();
    story.addClients(['c1']);
    story.nemesis.delay({ from: 'c1', kind: 'request', times: 1 }, 150);
    const elder = story.deposit('c1', 10);
    await story.deposit('c1', 20, { account: 'bob' });
    await elder;
  },
});

const once = definePlay({
  id: 'once',
  step: 'B2',
  opening:
    'This is the same run as lost-reply, but the bank runs your server (or the reference ' +
    'solution). The first reply is lost, and c1 retries.',
  question: 'The server has executed the first request. What does it do with the second one?',
  choices: ['It makes the deposit again', 'It resends its first reply', 'It ignores the request'],
  correct: 'It resends its first reply',
  isDecisive: (event) => event.type === 'send' && event.node === 'bank' && event.number === 1,
  answer: 'It resends its first reply without executing the call again (there is no second ■).',
  async run(story) {
    story.addBank();
    story.addClients(['c1']);
    story.nemesis.drop({ from: 'bank', kind: 'reply', times: 1 });
    await story.deposit('c1');
  },
});

export const duplicates: readonly Play[] = [secondAnswer, inProgress, ghost, once, overtaken];
