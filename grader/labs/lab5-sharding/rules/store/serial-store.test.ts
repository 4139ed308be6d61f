import { describe, expect, test } from 'vitest';
import { cas, get, HandWrittenShardRun, UNKNOWN } from '../hand-written-run.ts';

const start = (): HandWrittenShardRun => new HandWrittenShardRun({ transactions: true });

/** c1 writes a key and then deletes it. */
function writeAndRemove(): HandWrittenShardRun {
  const run = start();
  run.answer(run.transact('c1', cas(null, 'v', 'a')), null);
  return run.answer(run.transact('c1', cas('v', null, 'a')), 'v');
}

describe('transactions with values that are written twice', () => {
  test('a deleted key reads as null, and may be set to its old value again', () => {
    const run = writeAndRemove();
    run.answer(run.transact('c2', cas(null, 'v', 'a')), null);
    expect(run.answer(run.transact('c2', get('a')), 'v').brokenRules).toEqual([]);
  });

  test('reports a deleted key that still has its value', () => {
    const run = writeAndRemove();
    expect(run.answer(run.transact('c2', get('a')), 'v').brokenRules).toEqual(['tx/fresh-answers']);
  });

  test('a transaction that writes although a cas has failed is reported', () => {
    const run = writeAndRemove();
    run.answer(run.transact('c1', cas(null, '', 'a'), cas('other', 'w', 'b')), null, null);
    run.answer(run.transact('c2', get('a')), '');
    expect(run.brokenRules).toEqual(['tx/aborted-writes-nothing']);
  });

  test('stops checking after an unknown outcome', () => {
    const run = writeAndRemove();
    const call = run.transact('c1', cas(null, 'v', 'a'));
    run.wait(10_000).end(call, UNKNOWN);
    expect(run.answer(run.transact('c2', get('a')), 'v').brokenRules).toEqual([]);
  });
});

describe('tx/decided-once', () => {
  const decide = (expected: string | null): readonly string[] =>
    start()
      .apply({ operation: cas(null, 'abort', 'decision/t1') }, ['s1'])
      .apply({ operation: cas(expected, 'commit', 'decision/t1') }, ['s1']).brokenRules;

  test('reports an overwritten decision, but not a failed attempt to overwrite it', () => {
    expect(decide('abort')).toEqual(['tx/decided-once']);
    expect(decide(null)).toEqual([]);
  });
});
