import { expect, onTestFinished, test, vi } from 'vitest';
import type { TraceEvent } from '#harness';
import { resolveOnAbort } from '../../../util/resolve-on-abort.ts';
import { listWrittenKeys, readBack } from './read-back.ts';

const call = (op: string, key: string) =>
  ({ type: 'invoke', method: 'call', args: [0, { op, key }, {}] }) as unknown as TraceEvent;

test('every written key is listed once, however many follow it', () => {
  const later = Array.from({ length: 2000 }, (_, n) => `key${n}`);
  const first = [call('get', 'read'), call('cas', 'old'), call('append', 'old')];
  const events = [...first, ...later.map((key) => call('put', key))];
  expect(listWrittenKeys(events)).toEqual(['old', ...later]);
});

test('the keys that a transaction writes are listed', () => {
  const operations = [
    { op: 'get', key: 'read' },
    { op: 'cas', key: 'written' },
  ];
  const event = { type: 'invoke', method: 'transact', args: [0, operations, {}] };
  expect(listWrittenKeys([event as unknown as TraceEvent])).toEqual(['written']);
});

test('reading goes on for as long as answers keep coming', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  // Each key is the time of its answer.
  const reading = readBack(['9000', '18000', '27000', '38000'], 10_000, (key, { signal }) =>
    Promise.race([
      new Promise<boolean>((resolve) => setTimeout(resolve, Number(key), true)),
      resolveOnAbort(signal, false),
    ]),
  );
  await vi.runAllTimersAsync();
  expect(await reading).toEqual({ read: 3, written: 4 });
});
