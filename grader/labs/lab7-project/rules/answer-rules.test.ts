import { expect, test } from 'vitest';
import { describeRule, HandWrittenCalls } from './hand-written-run.ts';

describeRule(
  'nothing-invented',
  [
    ['a get finds what nobody has written', (run) => run.put('n1', 'a').get('n2', 'b')],
    ['a get finds the value of another key', (run) => run.put('n1', 'a', 'y').get('n2', 'a')],
    ['a get returns a record', (run) => run.put('n1', 'a').get('n2', { value: 'a' })],
    [
      'a get finds what a cas only expected',
      (run) => run.ask('n1', 'cas', 'x', 'a', 'b').get('n2', 'a'),
    ],
    ['a proposal returns nothing', (run) => run.propose('n1', 'a', null)],
    ['a proposal returns what nobody has proposed', (run) => run.propose('n1', 'a', 'b')],
  ],
  [
    ['a get finds nothing at first', (run) => run.get('n1', null)],
    [
      'a get finds the empty text of an open put',
      (run) => run.ask('n1', 'put', 'x', '').get('n2', ''),
    ],
    [
      'a put returns something',
      (run) => run.ask('n1', 'put', 'x', 'a').answer('n1', 7).get('n2', 'a'),
    ],
    [
      'the value of a crashed proposer is decided',
      (run) => run.ask('n1', 'propose', 'x', 'a').crash('n1').propose('n2', 'b', 'a'),
    ],
  ],
);

test('a cas that returns a boolean is told what to return', () => {
  const run = new HandWrittenCalls().ask('n1', 'cas', 'x', null, 'a').answer('n1', true);
  expect(run.violations[0]?.text).toBe(
    'cas("x", null, "a") on n1 returned true, ' +
      "but cas must return the key's previous value: a string or null.",
  );
});

describeRule(
  'agreement',
  [
    [
      'two servers decide their own values',
      (run) => run.propose('n1', 'a', 'a').propose('n2', 'b', 'b'),
    ],
    [
      'a server changes its mind in its next life',
      (run) => run.propose('n1', '', '').crash('n1').start('n1').propose('n1', 'b', 'b'),
    ],
  ],
  [
    [
      'the later proposal wins for both',
      (run) => run.ask('n1', 'propose', 'x', 'a').propose('n2', 'b', 'b').answer('n1', 'b'),
    ],
    [
      'two keys have two decisions',
      (run) => run.propose('n1', 'a', 'a').propose('n2', 'b', 'b', 'y'),
    ],
  ],
);

const casFromNothing = (run: HandWrittenCalls, node: string, value: string, found: string | null) =>
  run.ask(node, 'cas', 'x', null, value).answer(node, found);

describeRule(
  'linearizable',
  [
    ['a get misses a finished put', (run) => run.put('n1', 'a').get('n2', null)],
    [
      'two gets go back in time',
      (run) => run.ask('n1', 'put', 'x', 'a').get('n2', 'a').get('n3', null),
    ],
    [
      'two calls of cas succeed on one value',
      (run) => casFromNothing(casFromNothing(run, 'n1', 'a', null), 'n2', 'b', null),
    ],
    [
      'an open put takes effect twice',
      (run) => run.ask('n1', 'put', 'x', 'a').get('n2', 'a').put('n2', 'b').get('n2', 'a'),
    ],
  ],
  [
    [
      'a get misses an open put',
      (run) => run.ask('n1', 'put', 'x', 'a').get('n2', null).get('n3', 'a'),
    ],
    [
      'a slow get finds an old value',
      (run) => run.put('n1', 'a').ask('n2', 'get', 'x').put('n1', 'b').answer('n2', 'a'),
    ],
    [
      'the put of a crashed server takes effect late',
      (run) =>
        run.ask('n1', 'put', 'x', 'a').crash('n1').put('n2', 'b').get('n2', 'b').get('n3', 'a'),
    ],
    [
      'a value is written again',
      (run) => run.put('n1', 'a').put('n1', 'b').put('n1', 'a').get('n2', 'a'),
    ],
    [
      'the second cas fails',
      (run) => casFromNothing(casFromNothing(run, 'n1', 'a', null), 'n2', 'b', 'a').get('n3', 'a'),
    ],
  ],
);
