/** Part A: the network loses and delays messages. */
import type { NodeId, Plain } from '#harness';
import type { Play } from '#kit';
import type { ClientEnv } from '../types.ts';
import { createHastyClient } from '../worked-example.ts';
import { isReturnOnC1, definePlay, isReplyToC1, MISSING_METHOD, savesBooksWith } from './define.ts';

const firstDeposit = definePlay({
  id: 'first-deposit',
  step: 'A1',
  opening: 'c1 asks the bank to deposit 10 for alice. Nothing is lost, and a message takes 5 ms.',
  question: 'One message is still missing from the timeline. What is it, and who sends it to whom?',
  choices: [
    'The reply, from the bank to c1',
    'A second request, from c1 to the bank',
    'A message that the entry is saved, from c1 to the bank',
  ],
  correct: 'The reply, from the bank to c1',
  isDecisive: (event) => event.type === 'send' && event.node === 'bank',
  answer:
    'The reply, from the bank to c1. The bank sent it only after the deposit was saved to disk ' +
    "(■). The reply carries the request's ID (in brackets), so c1 knows which request it " +
    'answers.',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1']);
    await story.deposit('c1');
  },
});

const hasty = definePlay({
  id: 'hasty',
  step: 'A1',
  program: 'worked-example.ts',
  opening:
    'In the client in worked-example.ts, each call assumes that the first reply to arrive is ' +
    "its own. c1 deposits 10 for alice. That reply is delayed, and meanwhile c1 asks for bob's " +
    'balance.',
  question:
    'Two calls are pending (▽) when a reply arrives. Which call ends, and with what result?',
  choices: [
    'Both end with the balance of bob',
    'Only the deposit ends, with 10',
    'Only the balance query ends, with 0',
  ],
  correct: 'Both end with the balance of bob',
  correctIfFixed: 'Only the balance query ends, with 0',
  isDecisive: isReplyToC1,
  answer:
    "In the given code, both calls end with the first reply that arrives, so alice's deposit " +
    "returns bob's balance. Fix worked-example.ts and run this play again.",
  answerIfFixed: '10 and 0: now that you have fixed the client, each call gets its own reply.',
  async run(story) {
    story.addGivenBank();
    story.world.addNode('c1', (env) => {
      const client = createHastyClient(env as unknown as ClientEnv);
      const call = (_client: number, to: NodeId, method: string, args: Plain) =>
        client.call(to, method, args);
      return { call };
    });
    story.world.startNode('c1');
    story.nemesis.delay({ from: 'bank', times: 1 }, 40);
    const first = story.deposit('c1');
    await story.balance('c1', 'bob');
    await first;
  },
});

const crossedReplies = definePlay({
  id: 'crossed-replies',
  step: 'A1',
  opening:
    'c1 makes the same two calls as in the play "hasty", but this client checks each reply. The ' +
    'reply to the first call is delayed.',
  question:
    'The reply to the second call arrives first. How can the client tell which call it is for?',
  choices: [
    'By the order in which replies arrive',
    'By the ID in the reply',
    'By the time at which the reply was sent',
  ],
  correct: 'By the ID in the reply',
  isDecisive: isReplyToC1,
  answer:
    'By the ID in the reply. Replies can be delayed and reordered, so neither their order nor ' +
    'their timing identifies the call.',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1']);
    story.nemesis.delay({ from: 'bank', times: 1 }, 40);
    const first = story.deposit('c1');
    await story.balance('c1', 'bob');
    await first;
  },
});

const lostRequest = definePlay({
  id: 'lost-request',
  step: 'A3',
  opening: 'c1 requests a deposit, and the request is lost (✗). c1 is not notified.',
  question:
    'c1 has received nothing for a while. What does it know about its deposit, and what can it ' +
    'do?',
  choices: [
    'Nothing, but it can retry',
    'The request was lost, so c1 can retry',
    'The bank is down, so c1 has to wait',
  ],
  correct: 'Nothing, but it can retry',
  isDecisive: (event) => event.type === 'send' && event.node === 'c1' && event.number === 1,
  answer:
    'It knows nothing: a lost request, a lost reply, a slow bank and a crashed bank all look ' +
    'the same. It can retry, and here that works. Compare this run with lost-reply.',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1']);
    story.nemesis.drop({ from: 'c1', kind: 'request', times: 1 });
    await story.deposit('c1');
  },
});

const lostReply = definePlay({
  id: 'lost-reply',
  step: 'A3',
  extraRules: ['at-most-once'],
  opening:
    "c1 requests a deposit of 10 into alice's empty account. The bank makes the deposit, but " +
    'its reply is lost, so c1 retries. The bank runs the given server, not yours.',
  question: 'What will the balance be when c1 gets a reply?',
  choices: ['0', '10', '20'],
  correct: '20',
  isDecisive: savesBooksWith(2),
  answer:
    '20. c1 was right to retry, but the bank executed both requests, so the ledger has two ' +
    'entries for one call. In part B, you write a server that executes each call only once.',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1']);
    story.nemesis.drop({ from: 'bank', kind: 'reply', times: 1 });
    await story.deposit('c1');
  },
});

const nobodyThere = definePlay({
  id: 'nobody-there',
  step: 'A5',
  opening:
    'c1 makes two calls, each with a deadline of 1,200 ms. One goes to "bnak", a node that ' +
    "doesn't exist. The other goes to the bank, but names a method that the bank doesn't offer.",
  question: 'Which of the two ends first, and what does each of them return?',
  choices: [
    'The call to "bnak" ends first: no such node',
    'The call to the bank ends first: it refuses',
    'Both end after 1,200 ms',
  ],
  correct: 'The call to the bank ends first: it refuses',
  isDecisive: isReturnOnC1,
  answer:
    "The bank refuses immediately. It has not executed that call and never will, so c1 doesn't " +
    'retry. The call to "bnak" gets no reply, so it ends at its deadline and returns "unknown".',
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1']);
    const silent = story.deposit('c1', 10, { to: 'bnak', within: 1200 });
    await story.call('c1', MISSING_METHOD, { account: 'alice' }, { within: 1200 });
    await silent;
  },
});

export const network: readonly Play[] = [
  firstDeposit,
  lostReply,
  hasty,
  crossedReplies,
  lostRequest,
  nobodyThere,
];
