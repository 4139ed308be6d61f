import { describe, expect, test } from 'vitest';
import type { Plain } from '#harness';
import {
  append,
  cas,
  get,
  HandWrittenKvRun,
  ok,
  put,
  REFUSED,
  toSession,
} from '../hand-written-run.ts';

describe('wire-format', () => {
  test('reports a request with a missing field or an invalid session', () => {
    for (const args of [
      { operation: { op: 'get' } },
      { operation: { op: 'put', key: 'x' } },
      { operation: get(), session: { clientId: 'a', sequenceNum: 0 } },
      { operation: get(), session: { clientId: '', sequenceNum: 1 } },
    ]) {
      const run = new HandWrittenKvRun();
      run.send('c1', 'n1', 'ClientRequest', args);
      expect(run.brokenRules).toEqual(['wire-format']);
      expect(run.violations[0]).toMatchObject({ node: 'c1' });
    }
  });

  test('reports a reply with an invalid status or no answer', () => {
    for (const reply of [{ status: 'fine' }, { status: 'ok' }, null]) {
      const run = new HandWrittenKvRun();
      run.reply(run.deliver(run.request('c1', 'n1', get())), reply);
      expect(run.brokenRules).toContain('wire-format');
      expect(run.violations[0]).toMatchObject({ node: 'n1' });
    }
  });

  test("a server saves only Raft's cells", () => {
    const save = (cells: { readonly [cell: string]: Plain }) =>
      new HandWrittenKvRun().save('n1', cells).brokenRules;
    expect(save({ currentTerm: 1, votedFor: null })).toEqual([]);
    expect(save({ sessions: {} })).toEqual(['wire-format']);
  });

  test('a command has at most 4,096 characters as JSON', () => {
    const propose = (length: number) =>
      new HandWrittenKvRun().probe('n1', 'proposing', { command: 'x'.repeat(length - 2), n: 1 });
    expect(propose(4096).brokenRules).toEqual([]);
    expect(propose(4097).brokenRules).toEqual(['wire-format']);
  });

  test('allows extra fields and empty values', () => {
    const run = new HandWrittenKvRun();
    const operations = [get(), put(null), put(''), append(''), cas(null, ''), cas('', null)];
    for (const [i, operation] of operations.entries()) {
      const session = { ...toSession(`a ${i + 1}`), since: 7 };
      run.send('c1', 'n1', 'ClientRequest', { operation, session, read: 'session' });
    }
    run.exchange(run.request('c1', 'n1', get()), { ...REFUSED, leaderHint: 'n2' });
    run.exchange(run.request('c1', 'n1', get('constructor')), { ...ok(null), index: 3 });
    run.exchange(run.send('c1', 'n1', 'RegisterClient', {}), { status: 'ok', clientId: '1' });
    run.exchange(run.send('n2', 'n1', 'ReadIndex', {}), { index: null });
    expect(run.brokenRules).toEqual([]);
  });
});

describe('tells-what-was-there', () => {
  test('an answer that differs from what the key held is reported', () => {
    const run = new HandWrittenKvRun().start('s1').execute('s1', put(''), null);
    run.wait(1).execute('s1', get(), null);
    expect(run.brokenRules).toEqual(['tells-what-was-there']);
    expect(run.violations[0]).toMatchObject({ node: 's1' });
    expect(run.violations[0]?.text).toBe(
      "get x returned nothing, but key x should have held '' before the operation.",
    );
  });

  test('accepts correct results for null, empty and nonempty values', () => {
    const run = new HandWrittenKvRun().start('s1');
    run.execute('s1', cas('v1.', 'v2.'), null).execute('s1', append(''), null);
    run.execute('s1', cas(null, 'v3.'), '').execute('s1', cas('', 'v4.'), '');
    run.execute('s1', append('v5.'), 'v4.').execute('s1', put(null), 'v4.v5.');
    run.execute('s1', get('constructor'), null).execute('s1', get(), null);
    expect(run.brokenRules).toEqual([]);
  });

  test('each store has its own data, which a restart clears', () => {
    const run = new HandWrittenKvRun().start('s1').start('s2').execute('s1', put('v1.'), null);
    run.execute('s2', get(), null).crash('s1').start('s1').execute('s1', get(), null);
    expect(run.brokenRules).toEqual([]);
  });
});
