import { expect, test } from 'vitest';
import { hashText, type FaultKind, type TraceEvent } from '#harness';
import { eventHash, ReplayComparison } from '../../../../engine/run/trace-tail.ts';

test.each([
  [{ type: 'fault', id: 'f1', text: 'isolate n3', nodes: ['n3'] }, { kind: 'isolate' }],
  [{ type: 'invoke', node: 'n1', method: 'get', args: [] }, { waitsSince: 3 }],
  [{ type: 'probe', name: 'step', data: { memo: 'm1' } }, { data: { memo: 'm1', think: 46 } }],
])('the hash that 1.2.0 saved for %j still matches with %j added', (saved, added) => {
  const event = { ...saved, ...added } as unknown as TraceEvent;
  expect(eventHash(event)).toBe(hashText(JSON.stringify(saved)));
});

const groups = [['a', 'b'], ['c']] as const;

test.each<[string, FaultKind]>([
  ['crash a', { kind: 'crash', node: 'a' }],
  ['cut a b from c', { kind: 'halves', groups }],
  ['cut a b from c, both see d', { kind: 'bridge', groups, node: 'd' }],
  ['cut a → b c', { kind: 'one-way', from: ['a'], to: ['b', 'c'] }],
  ['majorities ring of a b', { kind: 'ring', nodes: ['a', 'b'] }],
  ['disk of a 2× slower', { kind: 'slow-disk', node: 'a', factor: 2 }],
  ['a 2× slower', { kind: 'slow-node', node: 'a', factor: 2 }],
  ['clock of a at rate 2', { kind: 'skew', node: 'a', rate: 2 }],
  ['timer of a fires early', { kind: 'timeout', node: 'a' }],
  ['block all', { kind: 'block', match: {} }],
  ['a → b #1 0.333 ms late', { kind: 'delay', from: 'a', to: 'b', number: 1, by: 1 / 3 }],
  ['dials loss', { kind: 'dials', dials: { loss: 1 } }],
])('the hash that 1.4.0 saved for "%s" still matches after rewording', (text, fault) => {
  const saved = { at: 0, type: 'fault', id: 'f1', text, phase: 'begin', nodes: [] } as const;
  const hash = hashText(JSON.stringify(saved));
  for (const action of [
    { do: 'begin', id: 'f1', fault },
    { do: 'plan', plan: [{ ...fault, id: 'f1', at: 0, for: 1 }] },
  ] as const) {
    const comparison = new ReplayComparison([hash, hash], { steps: [{ at: 0, after: 0, action }] });
    comparison.observe({ ...saved, text: 'reworded' });
    comparison.observe({ ...saved, phase: 'end' });
    expect(comparison.divergence?.event).toBe(2);
  }
});

test('an exception is compared by its type, and the hash that 1.4.0 saved still matches', () => {
  const bug = (name: string, text: string): TraceEvent => {
    const error = { name, message: text, stack: text };
    return { at: 0, type: 'bug', node: 'a', life: 1, where: text, error };
  };
  const saved = bug('Error', 'old');
  const hashes = [hashText(JSON.stringify(saved)), eventHash(saved), eventHash(saved)];
  const comparison = new ReplayComparison(hashes, { steps: [] });
  [saved, bug('Error', 'new'), bug('TypeError', 'old')].forEach(comparison.observe);
  expect(comparison.divergence?.event).toBe(3);
});
