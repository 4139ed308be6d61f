import { describe, expect, test } from 'vitest';
import type { Operation } from '../../../../../labs/lab4-kv/types.ts';
import { append, HandWrittenKvRun, ok, put, toSession } from '../hand-written-run.ts';

/** Puts v1 in x, then has c2 ask n1 to append v2. Both entries are applied. */
function appended(second: object = { operation: append('v2.') }) {
  const run = new HandWrittenKvRun().completeAsk('c1', put('v1.'), null);
  run.ask('c2', 'n1', append('v2.'));
  const arrived = run.deliver(run.request('c2', 'n1', append('v2.')));
  run.apply(second as { operation: Operation });
  return { run, arrived };
}

describe('answers-for-its-entry', () => {
  test('the result of another entry is reported', () => {
    const { run, arrived } = appended();
    run.reply(arrived, ok(null));
    expect(run.brokenRules).toEqual(['answers-for-its-entry']);
    expect(run.violations[0]).toMatchObject({ node: 'n1' });
    expect(run.violations[0]?.text).toBe(
      "n1 replied that c2's append x v2 found nothing. But that request is log entry 2," +
        ' which found v1.',
    );
  });

  test("accepts the result of the request's own entry", () => {
    const { run, arrived } = appended();
    run.reply(arrived, ok('v1.'));
    expect(run.brokenRules).toEqual([]);
  });

  test('a request that is in the log twice may have either result', () => {
    const { run, arrived } = appended();
    run.apply({ operation: append('v2.') }).reply(arrived, ok('v1.v2.'));
    expect(run.brokenRules).toEqual([]);
  });

  test('a command with several requests may execute them in any order', () => {
    const batch = [{ operation: append('v2.') }, { operation: put('v3.') }];
    const { run, arrived } = appended({ batch });
    run.reply(arrived, ok('v3.'));
    expect(run.brokenRules).toEqual([]);
  });

  test('a request with a session may be a duplicate that has no effect', () => {
    const run = new HandWrittenKvRun().completeAsk('c1', put('v1.'), null);
    run.apply({ operation: put('v3.'), session: toSession('a 1') });
    run.ask('c2', 'n1', append('v2.'));
    const arrived = run.deliver(run.request('c2', 'n1', append('v2.')));
    run.apply({ operation: append('v2.') }).reply(arrived, ok('v1.'));
    expect(run.brokenRules).toEqual([]);
  });
});
