import { expect, test } from 'vitest';
import { createRunHistory } from '../../../viewer/run/run-history.ts';
import { arrangeRun, DEFAULT_FILTER, type RunModel } from '../../../viewer/run/run-model.ts';
import { describeRow } from '../../../viewer/run/describe-row.ts';
import { isQuiet } from '../../../viewer/run/rows.ts';
import { countingView, RecordedTrace } from '../../support/viewer/recorded-run.ts';

const arrange = (trace: RecordedTrace, filter = DEFAULT_FILTER): RunModel =>
  arrangeRun(createRunHistory(trace, countingView), filter, countingView.labels);

/** Renders a run's rows as text. */
function readRows(run: RunModel): string[] {
  return run.rows.map((row) => {
    if (isQuiet(row)) return `${row.quiet} ms`;
    const { actor, words } = describeRow(run, row, countingView.labels);
    return `${row.at} ${actor} ${words}`;
  });
}

test('an immediate reply shares a row with the message that caused it', () => {
  const run = new RecordedTrace().start('a').start('b');
  const asked = run.at(5).send('a', 'b', { method: 'Ask' });
  run.at(7).deliver(asked).send('b', 'a', { method: 'Answer' });
  expect(readRows(arrange(run))).toEqual(['0  a, b: starts', '5 a Ask → b', '7 b Ask ← a']);
});

test('an uninterrupted save is a single row, at the time it becomes durable', () => {
  const run = new RecordedTrace().start('a').at(3).save('a', { cell: 1 });
  expect(readRows(arrange(run))).toEqual(['0 a starts', '4 a saved cell 1']);
});

test('messages that are lost together share a separate row', () => {
  const run = new RecordedTrace().start('a').start('b').start('c').at(5);
  run.lose(run.send('a', 'b', { method: 'Ask' }));
  run.lose(run.send('a', 'c', { method: 'Ask' }));
  expect(readRows(arrange(run)).at(-1)).toBe('5 a lost, Ask → b c');
});

test('an idle period gets its own row, and a fault shares a row with its crash', () => {
  const run = new RecordedTrace().start('a').at(300);
  run.emit({ type: 'fault', id: 'f', text: 'crash', phase: 'begin', nodes: ['a'] }).crash('a');
  expect(readRows(arrange(run))).toEqual(['0 a starts', '300 ms', '300 a crashes']);
});

test('repeated heartbeats are hidden unless they are part of the proof', () => {
  const run = new RecordedTrace().start('a').start('b');
  for (const [i, at] of [10, 20, 30].entries()) {
    const beat = { kind: 'rpc', method: 'Beat', call: i, args: { term: 1 } };
    const answer = { kind: 'rpc-reply', method: 'Beat', call: i, delivery: i, reply: 'ok' };
    run.at(at).deliver(run.send('a', 'b', beat));
    run.deliver(run.send('b', 'a', answer));
  }
  run.breakRule('a-rule', 'b', [20, 'b']);
  const times = readRows(arrange(run)).map((row) => row.split(' ')[0]);
  expect(times).toEqual(['0', '10', '10', '10', '20', '30']);
  const all = arrange(run, { ...DEFAULT_FILTER, hiddenKinds: new Set() });
  expect(all.rows).toHaveLength(11);
});

test('an arrow is found from any row that it spans', () => {
  const run = new RecordedTrace().start('a').start('b');
  const slow = run.at(1).send('a', 'b', { method: 'Ask' });
  for (let at = 2; at < 500; at++) run.at(at).probe('a', 'acts', null);
  run.at(500).deliver(slow);
  const { arrows, rows } = arrange(run);
  const whole = [expect.objectContaining({ fromRow: 1, toRow: rows.length - 1 })];
  expect(arrows.findBetween(1, 1)).toEqual(whole);
  expect(arrows.findBetween(200, 240)).toEqual(whole);
  expect(arrows.findBetween(0, 0)).toEqual([]);
});
