import { describe, expect, test } from 'vitest';
import { findCausalPast, linkEvents } from '../../../viewer/run/event-links.ts';
import { RecordedTrace } from '../../support/viewer/recorded-run.ts';

/** Returns the indexes of the events in the last event's causal past. */
function pastOfLast({ events }: RecordedTrace): number[] {
  const past = findCausalPast(linkEvents(events), events.length - 1);
  return events.flatMap((_, i) => (past[i] === 1 ? [i] : []));
}

describe('the causal past of an event', () => {
  test("includes its node's earlier events and the causes of received messages", () => {
    const run = new RecordedTrace().start('a').start('b').start('c');
    const known = run.send('a', 'b', 'known');
    run.send('c', 'b', 'under way');
    run.probe('a', 'later', null).deliver(known);
    expect(pastOfLast(run)).toEqual([0, 1, 3, 6]);
  });

  test('skips events between the last save and a restart', () => {
    const run = new RecordedTrace().start('a').save('a', { cell: 1 });
    run.probe('a', 'forgotten', null).crash('a').start('a');
    expect(pastOfLast(run)).toEqual([0, 1, 2, 5]);
  });

  test('includes the trigger of a violation, even on a different node', () => {
    const run = new RecordedTrace().start('a').start('b').start('c').probe('b', 'acts', null);
    run.breakRule('a-rule', 'a');
    expect(pastOfLast(run)).toEqual([0, 1, 3, 4]);
  });
});
