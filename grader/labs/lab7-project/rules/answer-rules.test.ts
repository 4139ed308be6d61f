import { expect, test } from 'vitest';
import { describeRule, HandWrittenCalls } from './hand-written-run.ts';

describeRule(
  'nothing-invented',
  [
    ['a get returns a value that was never written', (run) => run.put('n1', 'a').get('n2', 'b')],
    ["a get returns another key's value", (run) => run.put('n1', 'a', 'y').get('n2', 'a')],
    ['a get returns an object', (run) => run.put('n1', 'a').get('n2', { value: 'a' })],
    [
      'a get returns the expected value of a cas',
      (run) => run.ask('n1', 'cas', 'x', 'a', 'b').get('n2', 'a'),
    ],
    ['a proposal returns nothing', (run) => run.propose('n1', 'a', null)],
    ['the decided value was never proposed', (run) => run.propose('n1', 'a', 'b')],
  ],
  [
    ['a get of an unwritten key returns null', (run) => run.get('n1', null)],
    [
      'a get returns the empty string from a pending put',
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

test('the report explains the return type if cas returns a boolean', () => {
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
      'a server changes its decision after a restart',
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
    ['a get misses a completed put', (run) => run.put('n1', 'a').get('n2', null)],
    [
      'a later get returns an older value',
      (run) => run.ask('n1', 'put', 'x', 'a').get('n2', 'a').get('n3', null),
    ],
    [
      'two cas calls with the same expected value both succeed',
      (run) => casFromNothing(casFromNothing(run, 'n1', 'a', null), 'n2', 'b', null),
    ],
    [
      'a pending put takes effect twice',
      (run) => run.ask('n1', 'put', 'x', 'a').get('n2', 'a').put('n2', 'b').get('n2', 'a'),
    ],
  ],
  [
    [
      'a get misses a pending put',
      (run) => run.ask('n1', 'put', 'x', 'a').get('n2', null).get('n3', 'a'),
    ],
    [
      'a slow get returns an old value',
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

test("a get that returns undefined isn't shown as returning null", () => {
  const run = new HandWrittenCalls().put('n1', 'a').ask('n2', 'get', 'x').answerNothing('n2');
  expect(run.violations[0]?.proof.at(-1)?.text).toBe('get("x") → undefined');
});
