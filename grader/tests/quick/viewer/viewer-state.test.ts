import { expect, test } from 'vitest';
import { nameEvent, type TraceEvent } from '#harness';
import type { RecordedRun } from '../../../viewer/run-document.ts';
import { describeRow } from '../../../viewer/run/describe-row.ts';
import { ViewerState } from '../../../viewer/run/viewer-state.ts';
import { isQuiet } from '../../../viewer/run/rows.ts';
import { countingView, RecordedTrace } from '../../support/viewer/recorded-run.ts';

const recordRun = ({ events }: RecordedTrace, name = 'Whole run'): RecordedRun => ({
  name,
  events,
  eventCount: events.length,
  digest: '',
});

/** Records a request that the server saves and then answers. */
function recordExchange(): RecordedTrace {
  const run = new RecordedTrace().start('c').start('s').at(10);
  const asked = run.send('c', 's', { method: 'Ask' });
  run.at(12).deliver(asked).save('s', { asked: 1 });
  const answered = run.send('s', 'c', { method: 'Answer' });
  return run.at(15).deliver(answered).probe('c', 'knows', null);
}

function wordsOf({ run, row }: ViewerState): string {
  const selected = run.rows[row];
  return selected && !isQuiet(selected)
    ? describeRow(run, selected, countingView.labels).words
    : 'quiet';
}

function search(viewerState: ViewerState, query: string, direction: 1 | -1) {
  viewerState.search(query);
  viewerState.moveToMatch(direction);
  return viewerState.found?.rows;
}

test('a row gives each message its own recipients', () => {
  const run = new RecordedTrace().start('a').start('b').start('c').start('d').at(10);
  for (const [to, method] of Object.entries({ b: 'Ask', c: 'Tell', d: 'Ask' }))
    run.send('a', to, { method });
  expect(wordsOf(new ViewerState([recordRun(run)], countingView))).toBe('Ask → b d; Tell → c');
});

test('a search counts the matches that the filter hides', () => {
  const viewerState = new ViewerState([recordRun(recordExchange())], countingView);
  viewerState.setFilter({ ...viewerState.filter, hiddenNodes: new Set(['s']) });
  viewerState.search('saved');
  expect(viewerState.found).toMatchObject({ rows: [], hiddenCount: 1 });
  viewerState.search('knows');
  expect(viewerState.found).toMatchObject({ rows: { length: 1 }, hiddenCount: 0 });
});

test('navigates by row, within a node, and to the other end of a message', () => {
  const viewerState = new ViewerState([recordRun(recordExchange())], countingView);
  expect(wordsOf(viewerState)).toBe('knows');
  viewerState.moveBy(-1);
  expect(wordsOf(viewerState)).toBe('Answer ← s');
  viewerState.moveToOtherEnd();
  expect(wordsOf(viewerState)).toBe('saved asked 1');
  viewerState.moveAtNode(-1);
  expect(wordsOf(viewerState)).toBe('Ask ← c');
  viewerState.moveBy(-Infinity);
  expect(wordsOf(viewerState)).toBe('c, s: starts');
});

test('a node that never started gets a card but no column', () => {
  const run = recordExchange();
  run.lose(run.send('c', 'x', { method: 'Ask' }), 'no-such-node');
  const viewerState = new ViewerState([recordRun(run)], countingView);
  expect(viewerState.run.nodes).toEqual(['c', 's']);
  expect(viewerState.cards.at(-1)).toMatchObject({ card: { title: 'x' }, lane: 'absent' });
});

test('the same event stays selected when others are filtered out', () => {
  const viewerState = new ViewerState([recordRun(recordExchange())], countingView);
  search(viewerState, 'saved', 1);
  const { row } = viewerState;
  viewerState.setFilter({ ...viewerState.filter, hiddenKinds: new Set(['Ask']) });
  expect(wordsOf(viewerState)).toBe('saved asked 1');
  expect(viewerState.row).toBeLessThan(row);
  viewerState.setFilter({ ...viewerState.filter, hiddenNodes: new Set(['s']) });
  expect(viewerState.run.nodes).toEqual(['c']);
});

test('a comparison opens at the same event, or at the divergence if that is earlier', () => {
  const [one, other] = [recordExchange(), recordExchange()];
  other.events.splice(7);
  const main = { ...recordRun(one), partings: [{ from: 'Reference', event: 7 }] };
  const reference = { ...recordRun(other, 'Reference'), isComparison: true as const };
  const viewerState = new ViewerState([main, reference], countingView);
  search(viewerState, 'ask', -1);
  viewerState.showComparison();
  expect([viewerState.runIndex, wordsOf(viewerState)]).toEqual([1, 'saved asked 1']);
  viewerState.showComparison();
  viewerState.moveToParting();
  expect([viewerState.runIndex, wordsOf(viewerState)]).toEqual([0, 'Answer ← s']);
});

test('coming back from a comparison restores the search, the filter and the event', () => {
  const main = { ...recordRun(recordExchange()), partings: [{ from: 'Reference', event: 3 }] };
  const partings = [{ from: 'Whole run', event: 3 }];
  const reference = { ...recordRun(recordExchange(), 'Reference'), partings };
  const viewerState = new ViewerState([main, { ...reference, isComparison: true }], countingView);
  viewerState.setFilter({ ...viewerState.filter, to: 100 });
  search(viewerState, 'knows', 1);
  viewerState.showComparison();
  expect(wordsOf(viewerState)).not.toBe('knows');
  viewerState.showComparison();
  const { runIndex, found, filter } = viewerState;
  expect([runIndex, wordsOf(viewerState), found?.query, filter.to]).toEqual([
    0,
    'knows',
    'knows',
    100,
  ]);
});

test('cards show the state after the selected event, anywhere in a long run', () => {
  const run = new RecordedTrace().start('a');
  for (let i = 1; i < 1000; i++) run.at(i).probe('a', 'acts', null);
  const viewerState = new ViewerState([recordRun(run)], countingView);
  const readCard = (): string => viewerState.cards.map(({ card }) => card.summary).join();
  expect(readCard()).toBe('1000 events');
  viewerState.select(299);
  expect(readCard()).toBe('300 events');
  viewerState.moveBy(-Infinity);
  expect(readCard()).toBe('1 events');
});

test('a rule shows its most recent check until it is broken', () => {
  const run = recordExchange().breakRule('saves', 's', [12, 's']);
  const viewerState = new ViewerState([recordRun(run)], countingView);
  expect(viewerState.stateOfRule('saves')).toMatchObject({ isBroken: true });
  viewerState.moveBy(-1);
  const { checked, isBroken } = viewerState.stateOfRule('saves');
  expect([viewerState.run.moments[checked]?.event.type, isBroken]).toEqual(['durable', false]);
  viewerState.moveBy(-Infinity);
  expect(viewerState.stateOfRule('saves').checked).toBe(-1);
});

test("a run opens at the blamed node's last event in the proof, or else at the violation", () => {
  const open = (...proof: (readonly [number, string])[]) => {
    const run = new RecordedTrace().start('c').start('s');
    for (const [i, node] of ['c', 's', 's', 'c', 's'].entries())
      run.at(i + 1).probe(node, 'acts', null);
    const viewerState = new ViewerState(
      [recordRun(run.at(9).breakRule('r', 's', ...proof))],
      countingView,
    );
    viewerState.moveToEvidence();
    return viewerState.run.rows[viewerState.row]?.at;
  };
  expect(open([1, 'c'], [2, 's'], [3, 's'], [4, 'c'])).toBe(3);
  expect(open([2, 's'], [8, 's'], [9, 's']), 'rows about what has not happened').toBe(2);
  expect(open([1, 'c'])).toBe(9);
});

test('a proof row links to an event only if it cites one', () => {
  const run = new RecordedTrace().start('s').at(1).probe('s', 'acts', 1).probe('s', 'acts', 2);
  const row = { at: 1, node: 's', text: 'acts' };
  const proof = [{ ...row, event: nameEvent(run.events[2] as TraceEvent) }, row];
  run.emit({ type: 'violation', rule: 'r', node: 's', text: '', proof });
  const viewerState = new ViewerState([recordRun(run)], countingView);
  expect(viewerState.run.proof.map(({ moment }) => moment)).toEqual([2, -1]);
});

test('proof events and faults are never faded', () => {
  const run = recordExchange().start('x').at(16);
  run.lose(run.send('x', 's', { method: 'Lost' }), 'loss');
  for (let i = 20; i < 60; i++) run.at(i).probe('s', 'acts', null);
  const viewerState = new ViewerState(
    [recordRun(run.breakRule('saves', 's', [15, 'c']))],
    countingView,
  );
  const { proof, moments } = viewerState.run;
  expect(viewerState.past).toBeUndefined();
  viewerState.isPastShown = true;
  viewerState.moveBy(-Infinity);
  const isLit = (i: number): boolean => viewerState.past?.[i] === 1;
  const lost = moments.findLastIndex(({ event }) => event.type === 'send');
  expect([proof[0]?.moment ?? -1, lost, moments.length - 2].map(isLit)).toEqual([
    true,
    true,
    false,
  ]);
});

test('a run that lacks some events has no state', () => {
  const whole = recordRun(recordExchange());
  expect(new ViewerState([whole], countingView).cards).not.toEqual([]);
  for (const cut of [{ eventCount: 99 }, { isExcerpt: true as const }])
    expect(new ViewerState([{ ...whole, ...cut }], countingView).cards).toEqual([]);
});

test("search finds each row's label, and the row that says where another run differs", () => {
  const run = { ...recordRun(recordExchange()), partings: [{ from: 'Reference', event: 7 }] };
  const viewerState = new ViewerState([run], countingView);
  for (const [place, row] of viewerState.run.rows.entries()) {
    if (isQuiet(row)) continue;
    const { words } = describeRow(viewerState.run, row, countingView.labels);
    expect(search(viewerState, words, 1)).toContain(place);
  }
  search(viewerState, 'Reference diverges', 1);
  expect(viewerState.run.rows[viewerState.row - 1]).toMatchObject({ differs: 'Reference' });
});

test('hiding a node hides the messages that were lost on reaching it', () => {
  const run = recordExchange();
  run.lose(run.send('c', 's', { method: 'Ask' }), 'node-down');
  const viewerState = new ViewerState([recordRun(run)], countingView);
  viewerState.setFilter({ ...viewerState.filter, hiddenNodes: new Set(['c', 's']) });
  expect(viewerState.run.rows).toEqual([]);
});
