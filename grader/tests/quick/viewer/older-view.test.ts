import { expect, test } from 'vitest';
import { guardView } from '../../../viewer/run/guard-view.ts';
import { countingView } from '../../support/viewer/recorded-run.ts';

test("an added lab's view keeps its colors if it uses the spelling of 1.10.0", () => {
  const chip = { text: 'term 2', colour: 2 };
  const card = { title: 'n1', summary: '', badge: chip, lines: [{ name: 'log', chips: [chip] }] };
  const older = { ...countingView, coloured: 'term', describeState: () => [card] };

  const view = guardView(older);
  expect(view.colored).toBe('term');
  expect(view.describeState({}, ['n1'])).toMatchObject([
    { badge: { color: 2 }, lines: [{ chips: [{ color: 2 }] }] },
  ]);
});
