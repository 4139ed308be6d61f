import { expect, test } from 'vitest';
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
  REGISTER,
  remove,
  removedTea,
  sharedTea,
  SPREAD,
  tea,
  type Run,
} from './hand-written-run.ts';

describeRule(
  'nothing-invented',
  [
    ['a value was never written', (run) => run.read('n1', CART, ['tea'])],
    ['a value is listed twice', (run) => tea(tea(run)).read('n1', CART, ['tea', 'tea'])],
    [
      'no message could have carried the value',
      (run) => tea(run.tell('n1', 'n2')).read('n2', CART, ['tea']),
    ],
    [
      'a rejected write is visible',
      (run) =>
        alicesTea(run)
          .write('n2', add('jam'), { session: 'alice', answer: 'not-yet' })
          .read('n2', CART, ['jam']),
    ],
  ],
  [
    [
      'a value was relayed by a third replica',
      (run) => tea(run).tell('n1', 'n3').tell('n3', 'n2').read('n2', CART, ['tea']),
    ],
    ['a token carried the value', (run) => alicesTea(run).read('n2', CART, ['tea'], 'alice')],
    [
      'an unconfirmed write is visible',
      (run) => run.write('n1', add('tea'), { answer: 'crash' }).read('n1', CART, ['tea']),
    ],
  ],
);

describeRule(
  'keeps-writes',
  [
    [
      'a replica loses its own write in a restart',
      (run) => tea(run).crash('n1').start('n1').read('n1', CART, []),
    ],
    ['a visible value disappears', (run) => sharedTea(run).read('n2', CART, [])],
    [
      'a remove supersedes a concurrent add',
      (run) => tea(removedTea(run)).tell('n2', 'n1').read('n1', CART, []),
    ],
    [
      'a remove supersedes an add that its replica had only buffered',
      (run) =>
        tea(run)
          .tell('n1', 'n2')
          .write('n2', remove('tea'), { look: [] })
          .tell('n2', 'n1')
          .read('n1', CART, []),
    ],
    [
      'a put supersedes a concurrent put',
      (run) =>
        run
          .write('n1', put('red'), { look: [] })
          .write('n2', put('blue'), { look: [] })
          .tell('n2', 'n1')
          .read('n1', REGISTER, ['blue']),
    ],
  ],
  [
    ['a remove may have arrived', (run) => removedTea(run).tell('n2', 'n1').read('n1', CART, [])],
    [
      'an unconfirmed write is lost',
      (run) => run.write('n1', add('tea'), { answer: 'crash' }).read('n1', CART, []),
    ],
    [
      "a crash interrupted a remove before the grader's read",
      (run) => tea(run).write('n1', remove('tea'), { answer: 'crash' }).read('n1', CART, []),
    ],
    [
      'a removed value could have come from either of two adds',
      (run) =>
        tea(run)
          .write('n3', add('tea'))
          .tell('n1', 'n2')
          .tell('n3', 'n2')
          .read('n2', CART, ['tea'])
          .write('n3', remove('tea'), { look: ['tea'] })
          .tell('n3', 'n2')
          .read('n2', CART, []),
    ],
  ],
);

describeRule(
  'removed-stays-removed',
  [
    [
      'a replica shows what it has removed',
      (run) => removedTea(run).tell('n1', 'n2').read('n2', CART, ['tea']),
    ],
    [
      'a removed value reappears',
      (run) => removedTea(run).tell('n2', 'n1').read('n1', CART, []).read('n1', CART, ['tea']),
    ],
    [
      'a remove has no effect after 30 s',
      (run) => removedTea(run).tell('n2', 'n1').wait(SPREAD).read('n1', CART, ['tea']),
    ],
    [
      'a read returns both a new value and the one it replaced',
      (run) =>
        run
          .write('n1', put('red'), { look: [] })
          .write('n1', put('blue'), { look: ['red'] })
          .tell('n1', 'n2')
          .read('n2', REGISTER, ['red', 'blue']),
    ],
  ],
  [
    [
      'the remove may still be in flight',
      (run) => removedTea(run).tell('n2', 'n1').read('n1', CART, ['tea']),
    ],
    [
      'the value was added again',
      (run) => tea(removedTea(run)).tell('n1', 'n2').read('n2', CART, ['tea']),
    ],
    [
      'a crash interrupted the remove',
      (run) =>
        tea(run)
          .write('n1', remove('tea'), { look: ['tea'], answer: 'crash' })
          .read('n1', CART, ['tea']),
    ],
  ],
);

function countOften(run: HandWrittenStore): HandWrittenStore {
  for (let i = 0; i < 20; i++) run.write('n1', increment(2));
  return run.tell('n1', 'n2');
}

describeRule(
  'counts-once',
  [
    ['an increment counts twice', (run) => counted(run).read('n2', COUNTER, 102)],
    ['a replica omits its own increment', (run) => counted(run).read('n2', COUNTER, -9)],
    [
      'an increment that was counted is gone',
      (run) => counted(run).read('n2', COUNTER, 90).read('n2', COUNTER, 101),
    ],
    [
      'the sum of many increments is out of range',
      (run) => countOften(run).read('n2', COUNTER, 42),
    ],
  ],
  [
    [
      'increments arrive in any order',
      (run) => counted(run).read('n2', COUNTER, 90).read('n2', COUNTER, 91),
    ],
    [
      'two subsets of the increments have the same sum',
      (run) =>
        run
          .write('n1', increment(5))
          .write('n1', increment(-5))
          .tell('n1', 'n2')
          .read('n2', COUNTER, 0)
          .read('n2', COUNTER, 5),
    ],
    ['many increments are uncertain', (run) => countOften(run).read('n2', COUNTER, 14)],
  ],
);

const cutOffTea: Run = (run) => run.write('n1', add('tea'), { answer: 'crash' }).tell('n1', 'n2');

/** Adds tea at one end of a chain of replicas, and misses it at the other end 30 s later. */
const missAtEndOfChain =
  (length: number): Run =>
  (run) => {
    const chain = Array.from({ length }, (_, i) => `n${i + 1}`);
    for (const node of chain.slice(3)) run.start(node);
    for (const [i, node] of chain.slice(0, -2).entries())
      run.begin({ kind: 'halves', groups: [[node], chain.slice(i + 2)] });
    return tea(run).wait(SPREAD).read(`n${length}`, CART, []);
  };

describeRule(
  'spreads',
  [
    ['an add has not crossed a chain of five', missAtEndOfChain(5)],
    ['an add is missing after 30 s', (run) => tea(run).wait(SPREAD).read('n2', CART, [])],
    [
      'an increment is missing after 30 s',
      (run) => counted(run).wait(SPREAD).read('n2', COUNTER, 101),
    ],
    [
      'a remove cannot have arrived after 30 s',
      (run) => removedTea(run).wait(SPREAD).read('n1', CART, ['tea']),
    ],
    [
      'a third replica could have passed it on',
      (run) =>
        tea(run)
          .begin({ kind: 'halves', groups: [['n1'], ['n2']] })
          .wait(SPREAD)
          .read('n2', CART, []),
    ],
    [
      "a replica doesn't forward a crashed replica's write",
      (run) => sharedTea(run).crash('n1').wait(SPREAD).read('n3', CART, []),
    ],
    [
      'an unconfirmed write reaches only some replicas',
      (run) => cutOffTea(run).wait(SPREAD).read('n1', CART, []).read('n2', CART, ['tea']),
    ],
  ],
  [
    ['an add has not crossed a chain of six', missAtEndOfChain(6)],
    [
      'the write is less than 30 s old',
      (run) => tea(run.wait(SPREAD)).wait(29_000).read('n2', CART, []),
    ],
    [
      'a message was lost in the last 30 s',
      (run) => tea(run).wait(5000).lose().wait(29_000).read('n2', CART, []),
    ],
    [
      'the links work only one way',
      (run) =>
        tea(run)
          .begin({ kind: 'one-way', from: ['n2'], to: ['n1', 'n3'] })
          .wait(SPREAD)
          .read('n2', CART, []),
    ],
    [
      'a clock is slow',
      (run) =>
        tea(run).begin({ kind: 'skew', node: 'n3', rate: 0.5 }).wait(SPREAD).read('n2', CART, []),
    ],
    [
      'only a replica that is down has it',
      (run) => tea(run).crash('n1').wait(SPREAD).read('n2', CART, []),
    ],
  ],
);

test.each<readonly [string, Run]>([
  ['n1 has restarted since then.', (run) => tea(run).crash('n1').start('n1').read('n1', CART, [])],
  [
    'No later message from n1 has reached n2, even indirectly',
    (run) => tea(run).wait(SPREAD).read('n2', CART, []),
  ],
  [
    "n2 didn't have the add at that point",
    (run) => tea(removedTea(run)).tell('n2', 'n1').read('n1', CART, []),
  ],
  ['Counting the +1 twice', (run) => counted(run).read('n2', COUNTER, 102)],
  ['must include the +100', (run) => counted(run).read('n2', COUNTER, -9)],
])('the report explains the cause: %s', (words, run) => {
  expect(run(new HandWrittenStore()).violations[0]?.text).toContain(words);
});
