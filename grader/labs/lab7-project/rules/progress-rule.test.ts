import { expect, test } from 'vitest';
import { chooseAdvice } from '../../../kit/monitor.ts';
import { describeRule, HandWrittenCalls } from './hand-written-run.ts';
import { ruleTexts } from './rule-texts.ts';

const ask = (run: HandWrittenCalls) => run.ask('n1', 'get', 'x');
const without = (run: HandWrittenCalls, ...nodes: string[]) => {
  for (const node of nodes) run.begin({ kind: 'crash', node });
  return ask(run).calm().wait(10_001);
};
const afterSlowClock = (run: HandWrittenCalls) => {
  const fault = {
    type: 'fault',
    id: 'f',
    text: '',
    phase: 'end',
    nodes: ['n2'],
    rate: 0.1,
  } as const;
  return ask(run.claim(['clock']).emit(fault).calm());
};

describeRule(
  'majority-answers',
  [
    ['a call hangs without any faults', (run) => ask(run.claim([]).calm()).wait(10_001)],
    [
      'a call still hangs after the faults end',
      (run) => ask(run.claim([])).wait(60_000).calm().wait(10_001),
    ],
    ['a call waits for 100 s after a slow clock', (run) => afterSlowClock(run).wait(100_001)],
    ['a claimed failover does not happen', (run) => without(run.claim(['failover']), 'n2')],
    ['three of five servers are left', (run) => without(run.claim(['death'], 5), 'n2', 'n3')],
  ],
  [
    [
      'the answer comes just in time',
      (run) => ask(run.claim([]).calm()).wait(9999).answer('n1').wait(2),
    ],
    ['a sleep may have begun on a slow clock', (run) => afterSlowClock(run).wait(99_999)],
    ['the faults have not ended', (run) => ask(run.claim([])).wait(60_000)],
    [
      'the server has crashed',
      (run) => ask(run.claim([]).calm()).crash('n1').start('n1').wait(10_001),
    ],
    ['no death is claimed', (run) => without(run.claim(['partition']), 'n2')],
    [
      'two die, and only a failover is claimed',
      (run) => without(run.claim(['failover'], 5), 'n2', 'n3'),
    ],
    ['only two of four servers are left', (run) => without(run.claim(['death'], 4), 'n2', 'n3')],
    [
      'the called server is isolated',
      (run) => without(run.claim(['death']).begin({ kind: 'isolate', node: 'n1' })),
    ],
    [
      'a link is still cut',
      (run) => without(run.claim(['death']).begin({ kind: 'one-way', from: ['n2'], to: ['n1'] })),
    ],
    ['a shrunk run is missing a server', (run) => without(run.claim([], 3, 2))],
    ...(['blocked', 'loss', 'queue-full'] as const).map((why) => [
      `a message is dropped meanwhile: ${why}`,
      (run) =>
        ask(run.claim([]).calm())
          .emit({ type: 'drop', id: 9, from: 'n2', to: 'n1', why })
          .wait(10_001),
    ]),
  ],
);

const deliver = (run, from, node, call, args) =>
  run.emit({ type: 'deliver', from, node, message: { kind: 'rpc', method: 'Ask', call, args } });
const RETRIES = /which line retries/;

test.each([
  ['nothing happens', () => {}, RETRIES],
  ['its server repeats one request', (run, i) => deliver(run, 'n1', 'n2', i, 0), RETRIES],
  ['only other servers work', (run, i) => deliver(run, 'n2', 'n3', i, i), RETRIES],
  ['its server works at first', (run, i) => i < 15 && deliver(run, 'n1', 'n2', i, i), RETRIES],
  ['other calls return at first', (run, i) => i < 15 && run.put('n2', 'a'), RETRIES],
  ['its server sends new requests', (run, i) => deliver(run, 'n1', 'n2', i, i), /^Is it advancing/],
  ['its server gets new requests', (run, i) => deliver(run, 'n2', 'n1', i, i), /^Is it advancing/],
  ['other calls keep returning', (run) => run.put('n2', 'a'), /^Is this call queued/],
])('the question about a late call fits a run in which %s', (_, act, question) => {
  const run = ask(new HandWrittenCalls().claim([]).calm());
  for (let i = 0; i < 34; i++) act(run.wait(300), i);
  expect(run.violations).toHaveLength(1);
  const rule = ruleTexts.find(({ id }) => id === 'majority-answers');
  expect(chooseAdvice(rule, run.violations[0]).question).toMatch(question);
});
