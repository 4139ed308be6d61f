import { expect, test } from 'vitest';
import { PROMISE } from './calls.ts';
import {
  add,
  alicesTea,
  CART,
  counted,
  COUNTER,
  describeRule,
  HandWrittenStore,
  increment,
  put,
  remove,
  removedTea,
  sharedTea,
  SPREAD,
  tea,
} from './hand-written-run.ts';

describeRule(
  'always-answers',
  [
    ['a new session is rejected', (run) => run.read('n1', CART, 'not-yet', 'alice')],
    [
      'a session that never moved is rejected',
      (run) => alicesTea(run).read('n1', CART, 'not-yet', 'alice'),
    ],
    [
      'an old token is rejected',
      (run) => alicesTea(run).wait(SPREAD).read('n2', CART, 'not-yet', 'alice'),
    ],
    ['a read returns no token', (run) => run.answerRead('n1', CART, { found: [] })],
    ['a cart is a number', (run) => run.read('n1', CART, 0)],
    ['a counter is a list', (run) => run.read('n1', COUNTER, [])],
    ['an item is not a string', (run) => run.answerRead('n1', CART, { found: [1], token: null })],
    ['a write returns nothing', (run) => run.write('n1', add('tea'), { answer: null })],
    [
      "the grader's read before a put returns the wrong type",
      (run) => run.write('n1', put('red'), { look: 1, answer: 'crash' }),
    ],
    ['a function returns a promise', (run) => run.probe('n1', PROMISE, 'read')],
  ],
  [
    [
      'a session that has moved is rejected',
      (run) => alicesTea(run).read('n2', CART, 'not-yet', 'alice'),
    ],
    [
      'an old token is rejected during a partition',
      (run) =>
        alicesTea(run)
          .begin({ kind: 'isolate', node: 'n1' })
          .wait(SPREAD)
          .read('n2', CART, 'not-yet', 'alice'),
    ],
    [
      'a session is rejected on returning to its first replica',
      (run) => alicesTea(run).read('n2', COUNTER, 0, 'alice').read('n1', CART, 'not-yet', 'alice'),
    ],
  ],
);

describeRule(
  'session-goes-forward',
  [
    ['a session misses its write', (run) => alicesTea(run).read('n2', CART, [], 'alice')],
    [
      'a session misses what it has read',
      (run) => tea(run).read('n1', CART, ['tea'], 'bob').read('n2', CART, [], 'bob'),
    ],
    [
      'a session reads an item that it has seen removed',
      (run) => removedTea(run).read('n2', CART, [], 'bob').read('n1', CART, ['tea'], 'bob'),
    ],
    [
      'a counter omits increments that the session has seen',
      (run) => counted(run).read('n1', COUNTER, -9, 'bob').read('n2', COUNTER, 100, 'bob'),
    ],
  ],
  [
    ['another session misses the write', (run) => alicesTea(run).read('n2', CART, [], 'bob')],
    [
      'the session had read another key',
      (run) => tea(run).read('n1', COUNTER, 0, 'bob').read('n2', CART, [], 'bob'),
    ],
    [
      'the write was never confirmed',
      (run) =>
        run
          .write('n1', add('tea'), { session: 'bob', answer: 'crash' })
          .read('n2', CART, [], 'bob'),
    ],
  ],
);

const REPLIES = { type: 'cart', key: 'replies' } as const;
const reply = (run: HandWrittenStore, session: string): HandWrittenStore =>
  run
    .write('n1', add('yes', 'replies'), { session })
    .tell('n1', 'n2')
    .read('n2', REPLIES, ['yes'], 'carol');

describeRule(
  'causes-first',
  [
    [
      'a value that the writer had read is missing',
      (run) =>
        reply(tea(run).read('n1', CART, ['tea'], 'bob'), 'bob').read('n2', CART, [], 'carol'),
    ],
    [
      'a transitive dependency is missing',
      (run) =>
        reply(
          alicesTea(run)
            .write('n1', increment(1), { session: 'alice' })
            .read('n1', COUNTER, 1, 'bob'),
          'bob',
        ).read('n2', CART, [], 'carol'),
    ],
  ],
  [
    [
      'the writer never read the value',
      (run) => reply(tea(run), 'bob').read('n2', CART, [], 'carol'),
    ],
    [
      'the reader has not seen the reply',
      (run) => reply(alicesTea(run), 'alice').read('n2', CART, [], 'dave'),
    ],
  ],
);

test.each([
  ['are required once a session finds the item gone', false, ['causes-first']],
  ['are not required if a second remove explains the read', true, []],
])('the causes of a remove %s', (_, hasSecondRemove, rules) => {
  const run = sharedTea(new HandWrittenStore())
    .write('n1', add('yes', 'replies'), { session: 'bob' })
    .write('n1', remove('tea'), { session: 'bob', look: ['tea'] })
    .tell('n1', 'n2');
  if (hasSecondRemove) run.write('n2', remove('tea'), { look: ['tea'] });
  run.read('n2', CART, [], 'carol').read('n2', REPLIES, [], 'carol');
  expect(run.brokenRules).toEqual(rules);
});

const returnToken = (run: HandWrittenStore, bytes: number): HandWrittenStore =>
  run.write('n1', add('tea'), { session: 'alice', answer: { token: 'x'.repeat(bytes - 2) } });

describeRule(
  'within-budget',
  [['a token has 1,001 bytes', (run) => returnToken(run, 1001)]],
  [['a token has 1,000 bytes', (run) => returnToken(run, 1000)]],
);
