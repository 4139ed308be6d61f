import { expect, test } from 'vitest';
import { copyPlain, type Plain, type TraceEvent } from '#harness';
import { TraceTail } from '../../../../engine/run/trace-tail.ts';

/** The events that a trace keeps when this message is delivered 20 times. */
function keptEvents(message: Plain): TraceEvent[] {
  const tail = new TraceTail(20);
  const frozen = copyPlain(message, 'message');
  for (let id = 0; id < 20; id++) {
    const to = { node: 'n2', life: 1, from: 'n1', id, copy: 0, delivery: id };
    tail.observe({ at: id, type: 'deliver', ...to, message: frozen });
  }
  return tail.finish().tail;
}

const pairs = Array.from({ length: 30_000 }, (_, i) => [`word ${i}`, i]);

test.each([
  ['a long string', { kind: 'rpc-reply', reply: { data: 'x'.repeat(10_000_000) } }],
  ['many items', { kind: 'rpc-reply', reply: { pairs } }],
  ['many fields', { kind: 'rpc-reply', reply: { words: Object.fromEntries(pairs) as Plain } }],
])('a trace truncates a large message: %s', (_name, message) => {
  const kept = keptEvents(message);
  expect(kept).toHaveLength(20);
  expect(kept[0]).toMatchObject({ type: 'deliver', message: { kind: 'rpc-reply' } });
  expect(JSON.stringify(kept).length).toBeLessThan(100_000);
});

test('a trace keeps a datagram-sized message intact', () => {
  const message = { kind: 'rpc', args: { data: 'x'.repeat(60_000) } };
  expect(keptEvents(message)[0]).toMatchObject({ message });
});

test('a trace keeps its last events, and those that prove a violation', () => {
  const tail = new TraceTail(2, [{ node: 'n1', at: 1, text: 'starts' }]);
  for (let at = 0; at < 9; at++) tail.observe({ type: 'start', node: 'n1', life: at + 1, at });
  expect(tail.finish().tail.map((event) => event.at)).toEqual([1, 7, 8]);
});

test('a trace keeps the start of a fault that overlaps its last events', () => {
  const tail = new TraceTail(2);
  const observeFault = (at: number, id: string, phase: 'begin' | 'end'): void =>
    tail.observe({ type: 'fault', at, id, phase, text: id, nodes: [] });
  for (const [at, id] of ['over', 'ends late', 'never ends'].entries())
    observeFault(at, id, 'begin');
  observeFault(3, 'over', 'end');
  for (let at = 4; at < 9; at++) tail.observe({ type: 'note', at, text: '' });
  observeFault(9, 'ends late', 'end');
  expect(tail.finish().tail.map((event) => event.at)).toEqual([1, 2, 8, 9]);
});
