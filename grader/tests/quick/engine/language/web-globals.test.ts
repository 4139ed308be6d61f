import { expect, test } from 'vitest';
import { formatValue } from '#harness';
import { WEB_GLOBALS } from '../../../../engine/language/web-globals.ts';

type Globals = Pick<typeof globalThis, keyof typeof WEB_GLOBALS>;

/** Records what a program observes during an abort, in order. */
function observeAbort({ AbortController, AbortSignal }: Globals): unknown[] {
  const seen: unknown[] = [];
  const [controller, other] = [new AbortController(), new AbortController()];
  const { signal } = controller;
  const either = AbortSignal.any([signal, new AbortController().signal]);
  const twice = (event: Event): number => seen.push(event.type, event.target === signal);
  const removed = (): number => seen.push('removed');
  signal.addEventListener('abort', twice);
  signal.onabort = () => seen.push('onabort');
  signal.addEventListener('abort', twice);
  signal.addEventListener('abort', () => signal.removeEventListener('abort', removed));
  signal.addEventListener('abort', removed);
  signal.addEventListener('abort', () => seen.push('ended'), { signal: other.signal });
  either.addEventListener('abort', () => seen.push('either', either.reason));
  other.abort();
  seen.push(signal.aborted, signal.reason, other.signal.reason.name, other.signal.reason.code);
  controller.abort('first');
  controller.abort('second');
  signal.addEventListener('abort', () => seen.push('late'));
  return [...seen, signal.aborted, signal.reason, AbortSignal.any([signal]).reason];
}

test('aborting behaves as on Node', () => {
  expect(observeAbort(WEB_GLOBALS as unknown as Globals)).toEqual(observeAbort(globalThis));
});

test('a value is printed in full, up to a stated limit', () => {
  const cycle = { list: [undefined, NaN], error: new RangeError('far'), self: {} };
  cycle.self = cycle;
  expect(formatValue(cycle, 100)).toBe(
    '{"list":[undefined,NaN],"error":RangeError: far,"self":[circular]}',
  );
  expect(formatValue(new Map([['n1', new Date(0)]]), 100)).toBe(
    'Map{"n1"=>"1970-01-01T00:00:00.000Z"}',
  );
  expect(formatValue(Array(2 ** 30), 10)).toBe('[undefined… (truncated to 10 characters)');
});
