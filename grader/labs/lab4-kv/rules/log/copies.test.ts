import { describe, expect, test } from 'vitest';
import type { Outcome } from '../../../../../labs/lab4-kv/types.ts';
import { formatReply, formatValue } from '../../story/labels.ts';
import { EXPIRED, get, HandWrittenKvRun, put, toSession, UNKNOWN } from '../hand-written-run.ts';

describe('restores-its-state', () => {
  const write = (): HandWrittenKvRun =>
    new HandWrittenKvRun()
      .complete('c1', put(''), null, 'a 1')
      .complete('c1', put('v2.'), '', 'a 2');
  const restore = (run: HandWrittenKvRun, index: number, value: string | null): HandWrittenKvRun =>
    run
      .probe('n2', 'restore', { lastIncludedIndex: index, lastIncludedTerm: 1, data: {} })
      .peek('n2', value);

  test('a snapshot that is one entry ahead of its index is reported', () => {
    const run = restore(write(), 1, 'v2.');
    expect(run.brokenRules).toEqual(['restores-its-state']);
    expect(run.violations[0]?.text).toContain('holds v2, the value from entry 2');
  });

  test('an empty string must not be restored as null', () => {
    expect(restore(write(), 1, null).brokenRules).toEqual(['restores-its-state']);
    expect(restore(write(), 1, '').brokenRules).toEqual([]);
  });

  test('a late duplicate has no effect, and an unconfirmed write may have none', () => {
    const copied = write().apply({ operation: put(''), session: toSession('a 1') });
    expect(restore(copied, 3, 'v2.').brokenRules).toEqual([]);
    const open = write().apply({ operation: put('v3.'), session: toSession('b 1') });
    expect(restore(open, 3, 'v2.').brokenRules).toEqual([]);
  });
});

test('a clerk need not notice session-expired after its call has ended', () => {
  const run = new HandWrittenKvRun();
  const call = run.call('c1', get(), { within: 5 });
  const arrived = run.deliver(run.request('c1', 'n1', get(), 'a 1'));
  run.wait(5).end(call, UNKNOWN).wait(1).deliver(run.reply(arrived, EXPIRED));
  run.wait(1).request('c1', 'n1', get(), 'a 2');
  expect(run.brokenRules).not.toContain('opens-new-session');
});

test('a clerk may miss session-expired twice, unless it ends the call with that reply', () => {
  const isReported = (replies: number, endsCall = false) => {
    const run = new HandWrittenKvRun();
    const call = run.call('c1', get());
    for (let i = 0; i < replies; i++)
      run.wait(1).exchange(run.request('c1', 'n1', get(), 'a 1'), EXPIRED);
    if (endsCall) run.end(call, UNKNOWN);
    run.wait(1).request('c1', 'n1', get(), 'a 1');
    return run.brokenRules.includes('opens-new-session');
  };
  expect([isReported(2), isReported(3), isReported(1, true)]).toEqual([false, true, true]);
});

test('a reply without an answer breaks wire-format but can still be formatted', () => {
  const run = new HandWrittenKvRun();
  const reply = { status: 'ok', value: 'v1.' } as unknown as Outcome;
  run.exchange(run.request('c1', 'n1', get()), reply);
  expect(run.brokenRules[0]).toBe('wire-format');
  expect(formatReply(reply)).toBe('found undefined');
  expect([' ', 'a\nb'].map(formatValue)).toEqual(['" "', '"a\\nb"']);
});
