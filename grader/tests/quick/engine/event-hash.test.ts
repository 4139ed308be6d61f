import { expect, test } from 'vitest';
import { hashText, type TraceEvent } from '#harness';
import { eventHash } from '../../../engine/run/trace-tail.ts';

test.each([
  [{ type: 'fault', id: 'f1', text: 'isolate n3', nodes: ['n3'] }, { kind: 'isolate' }],
  [{ type: 'invoke', node: 'n1', method: 'get', args: [] }, { waitsSince: 3 }],
  [{ type: 'probe', name: 'step', data: { memo: 'm1' } }, { data: { memo: 'm1', think: 46 } }],
])('the mark that 1.2.0 saved for %j also fits with %j', (saved, added) => {
  const event = { ...saved, ...added } as unknown as TraceEvent;
  expect(eventHash(event)).toBe(hashText(JSON.stringify(saved)));
});
