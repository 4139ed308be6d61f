import { expect, test } from 'vitest';
import { RunJudge } from '../../../../engine/run/run-judge.ts';

const crash = (node) => ({ type: 'crash', node, at: 1 });
const start = (node) => ({ type: 'start', node, life: 2, at: 2 });
const isolate = (node, phase) => ({ type: 'fault', id: `minority ${node}`, nodes: [node], phase });

/** Returns the text of a violation that is reported after these events. */
function judge(events, text = 'Too slow.', judgesSpeed = true) {
  const rule = { id: 'limit', judgesSpeed };
  const create = ({ report }) => ({ observe() {}, finish: () => report('limit', 'c1', text, []) });
  const kit = { rules: { rules: [rule], monitors: [{ rules: ['limit'], create }] }, labels: {} };
  const run = new RunJudge(kit, [rule], { now: () => 9, stop() {} });
  for (const event of events) run.observe(event);
  run.finish();
  return run.violation.text;
}

test.each([
  [[crash('n3')], ' At that time, n3 was down.'],
  [[crash('n3'), start('n3'), isolate('n1', 'begin'), isolate('n1', 'end')], ''],
  [
    [crash('n3'), crash('n2'), isolate('n1', 'begin')],
    ' At that time, n2 and n3 were down, and n1 was isolated.',
  ],
  [[...'abcdefgh'].map(crash), ' At that time, a, b, c, d, e and 3 other nodes were down.'],
])('a missed time limit names the absent nodes: %#', (events, sentence) => {
  expect(judge(events)).toBe(`Too slow.${sentence}`);
});

test("a rule's own question stays at the end", () => {
  expect(judge([crash('n3')], 'Too slow. Why?')).toBe('Too slow. At that time, n3 was down. Why?');
});

test("other violations don't name them", () => {
  expect(judge([crash('n3')], 'Wrong.', false)).toBe('Wrong.');
});
