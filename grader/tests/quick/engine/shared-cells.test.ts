import { expect, test } from 'vitest';
import type { TraceEvent } from '#harness';
import { restoreRepeatedCells } from '../../../engine/protocol/shared-cells.ts';
import { serializeHostMessage } from '../../../engine/protocol/message-pipe.ts';
import { TraceTail } from '../../../engine/run/trace-tail.ts';

/** Two nodes save 7,000 characters at the same time, again and again. */
const events = Array.from({ length: 20 }, (_, save) => {
  const saves = ['n1', 'n2'].map((node) => {
    const cells = { log: `${node} ${save}`.padEnd(7000, 'x') };
    return { at: save, node, life: 1, save, cells };
  });
  return [
    ...saves.map((fields) => ({ type: 'save', ...fields, bytes: 0 })),
    ...saves.map((fields) => ({ type: 'durable', ...fields })),
  ];
}).flat() as TraceEvent[];

test("a save's cells count once toward the size of a trace", () => {
  const tail = new TraceTail(events.length);
  for (const event of events) tail.observe(event);
  expect(tail.finish()).toEqual({ tail: events, eventCount: events.length });
});

test.each([0, 1, 2, 3])("a save's cells are sent once, in a trace from event %i on", (first) => {
  const tail = events.slice(first);
  const message = { type: 'result', result: { failures: [{ tail }] } };
  const text = serializeHostMessage(message as never);
  expect(text.length).toBeLessThan(0.6 * JSON.stringify(tail).length);
  expect(restoreRepeatedCells(JSON.parse(text))).toEqual(message);
});
