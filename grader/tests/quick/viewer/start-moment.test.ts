import { expect, test } from 'vitest';
import { nameEvent } from '#harness';
import { mainMoment } from '../../../viewer/run/navigation.ts';
import { ViewerState } from '../../../viewer/run/viewer-state.ts';
import { countingView, RecordedTrace } from '../../support/viewer/recorded-run.ts';

/** The client sends at 1 and 2 ms. The blamed server, which runs provided code, sends at 3 ms. */
function open(proof: [number, string][], quoted = []): number {
  const run = new RecordedTrace().start('c').start('s');
  for (const [i, node] of ['c', 'c', 's'].entries()) run.at(i + 1).send(node, 'x', { i });
  const { events } = run.at(9).breakRule('r', 's', ...proof);
  const turns = events
    .filter(({ type, node }) => type === 'send' && node === 'c')
    .map((send) => {
      const effects = [{ event: nameEvent(send), type: 'send', at: send.at, stack: [], calls: [] }];
      return { node: 'c', at: send.at, visits: [], effects };
    });
  const recording = { functions: [], sites: [], turns, waits: [], completeFrom: 0 };
  const viewerState = new ViewerState(
    [{ name: '', events, eventCount: events.length, digest: '', recording, quoted }],
    countingView,
  );
  viewerState.moveToEvidence();
  expect(viewerState.code.turns).toHaveLength(1);
  return viewerState.run.moments[mainMoment(viewerState.run, viewerState.row)].event.at;
}

test('if the blamed node ran only provided code, another cited event is selected', () => {
  expect(
    open([
      [1, 'c'],
      [3, 's'],
    ]),
  ).toBe(1);
});

test("if no cited event ran the student's code, the last one that did is selected", () => {
  expect(open([[3, 's']])).toBe(2);
});

test('the event that the report quotes is selected, even if another one is cited', () => {
  expect(open([[2, 'c']], [{ node: 'c', at: 1 }])).toBe(1);
});
