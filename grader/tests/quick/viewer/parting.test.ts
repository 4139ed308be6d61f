import { expect, test } from 'vitest';
import { describeQuiet } from '../../../viewer/run/describe-row.ts';
import { describeRequest, findParting } from '../../../viewer/run/parting.ts';
import { ViewerState } from '../../../viewer/run/viewer-state.ts';
import { countingView, RecordedTrace } from '../../support/viewer/recorded-run.ts';

/** Records a RequestVote exchange. `memory` represents implementation-specific data. */
function recordVote(voteGranted: boolean, memory: string): RecordedTrace {
  const run = new RecordedTrace().start('n1').start('n2');
  const call = { method: 'RequestVote', call: 1 };
  run.deliver(run.send('n1', 'n2', { kind: 'rpc', ...call, args: { memory } }));
  run
    .save('n2', { memory })
    .send('n2', 'n1', { kind: 'rpc-reply', ...call, reply: { voteGranted } });
  return run;
}

test('two runs diverge where their programs make different decisions', () => {
  const [one, other] = [recordVote(true, 'a'), recordVote(false, 'a')];
  expect(findParting(one.events, other.events)).toEqual([6, 6]);
});

test("different data and printed output don't count as divergence", () => {
  const [one, other] = [recordVote(true, 'a'), recordVote(true, 'other')];
  other.events.unshift({ type: 'say', at: 0, node: 'n1', life: 1, text: 'hello' });
  expect(findParting(one.events, other.events)).toBeUndefined();
});

test('a shorter run diverges where it ends', () => {
  const [one, other] = [recordVote(true, 'a'), recordVote(true, 'a').crash('n1')];
  expect(findParting(one.events, other.events)).toEqual([7, 7]);
});

test("a divergence names the other run's request, and doesn't blame the student", () => {
  const other = new RecordedTrace().start('c1');
  other.send('c1', 'n1', { kind: 'rpc', method: 'RegisterClient', call: 1 });
  const { events } = recordVote(true, 'a');
  const partings = [{ from: 'Reference', event: 2, instead: describeRequest(other.events.at(-1)) }];
  const shown = { name: '', events, eventCount: events.length, digest: '', partings };
  const { run } = new ViewerState([shown], countingView);
  const place = run.rows.findIndex((row) => 'differs' in row);
  expect(describeQuiet(run, place)).toBe(
    'Reference diverges, perhaps by design: c1 sends RegisterClient',
  );
  expect(describeRequest(events.at(-1)), 'a reply').toBeUndefined();
});
