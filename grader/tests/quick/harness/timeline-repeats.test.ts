import { expect, test } from 'vitest';
import { renderList, type Plain, type TimelineOptions } from '#harness';
import { RecordedTrace } from '../../support/viewer/recorded-run.ts';

/** The send times that the rendered list shows. */
function listSendings(run: RecordedTrace, options: Partial<TimelineOptions> = {}): number[] {
  const text = renderList(run.events, { width: 100, foldsRepeats: true, ...options });
  const times = text.split('\n').map((line) => Number.parseFloat(line));
  return [...new Set(times.filter((at) => at > 0))];
}

function sendAll(messages: readonly Plain[], run = new RecordedTrace().start('a').start('b')) {
  for (const [i, message] of messages.entries()) run.at(i + 1).deliver(run.send('a', 'b', message));
  return run;
}

test('repeated messages are hidden unless a time range is requested', () => {
  const run = sendAll([{ have: 1 }, 'news', { have: 1 }, { have: 2 }, { have: 2 }]);
  expect(listSendings(run)).toEqual([1, 2, 4]);
  expect(listSendings(run, { from: 0 })).toEqual([1, 2, 3, 4, 5]);
  expect(listSendings(run, { foldsRepeats: false })).toEqual([1, 2, 3, 4, 5]);
});

test('RPCs that differ only in their call ID count as repeats', () => {
  const calls = [1, 1, 2].map((args, call) => ({ kind: 'rpc', method: 'Pull', call, args }));
  expect(listSendings(sendAll(calls))).toEqual([1, 3]);
});

test('a repeat is shown if its fate differs or a node has started since', () => {
  const run = new RecordedTrace().start('a').start('b');
  for (const at of [1, 2]) run.at(at).lose(run.send('a', 'b', 'hello'));
  for (const at of [3, 4]) run.at(at).deliver(run.send('a', 'b', 'hello'));
  run.at(5).start('c');
  run.at(6).deliver(run.send('a', 'b', 'hello'));
  expect(listSendings(run)).toEqual([1, 3, 5, 6]);
});

test('a burst in a proof is abbreviated unless a time range is requested', () => {
  const run = new RecordedTrace().start('a').start('b').at(1);
  for (let i = 0; i < 100; i++) run.send('a', 'b', `burst${i}`);
  for (let at = 2; at < 40; at++) run.at(at).send('b', 'a', at);
  const proof = [{ at: 1, node: 'a', text: 'cites no event' }];
  run.emit({ type: 'violation', rule: 'rule', node: 'a', text: '', proof });
  const list = (span: object) => renderList(run.events, { width: 100, ...span }).match(/burst\d+/g);
  expect(list({})).toHaveLength(24);
  expect(list({})).toEqual(expect.arrayContaining(['burst0', 'burst99']));
  expect(list({ from: 0 })).toHaveLength(100);
});
