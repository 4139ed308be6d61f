import { expect, test } from 'vitest';
import { toProof } from '../../../kit/monitor.ts';
import { cite } from '../../../kit/values.ts';
import { findCallBars } from '../../../viewer/run/proof-calls.ts';
import { createRunHistory } from '../../../viewer/run/run-history.ts';
import { countingView, RecordedTrace } from '../../support/viewer/recorded-run.ts';

/**
 * Lists the call bars that the viewer draws for a violation of `rule`. All events are simultaneous
 * and proof rows have no text, so a row can be matched to a call only by the event that it cites.
 */
function findBars(rule: string): string[] {
  const run = new RecordedTrace().start('n1').start('n2');
  const record = (type: 'invoke' | 'return', node: string, call: number, isCited = true) => {
    run.emit({ type, node, life: 1, call, method: `m${call}`, args: [], value: call });
    return isCited ? run.events.slice(-1) : [];
  };
  const cited = [
    ...record('invoke', 'n2', 1),
    ...record('invoke', 'n2', 2, false),
    ...record('invoke', 'n2', 3, false),
    ...run.probe('n1', 'other', null).events.slice(-1),
    ...record('return', 'n2', 2),
    ...record('invoke', 'n1', 4),
    ...record('return', 'n2', 1, false),
    ...record('return', 'n1', 4),
  ];
  const proof = cited.flatMap((event) => ('node' in event ? toProof(cite(event, '')) : []));
  run.emit({ type: 'violation', rule, node: 'n1', text: '', proof });
  return findCallBars(createRunHistory(run, countingView), {}).map(
    ({ line, node, text, begin, end }) => `${line} ${node} ${text} ${begin}-${end ?? ''}`,
  );
}

test('calls cited in a proof become bars, which are open-ended without a cited return', () => {
  expect(findBars('linearizable')).toEqual(['0 n1 m4: 4 7-9', '1 n2 m1: ? 2-', '2 n2 m2: 2 3-6']);
  expect(findBars('answers-in-time')).toEqual([]);
});
