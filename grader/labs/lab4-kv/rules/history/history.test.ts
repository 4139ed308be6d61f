import { describe, expect, test } from 'vitest';
import type { Operation, Value } from '../../../../../labs/lab4-kv/types.ts';
import {
  append,
  cas,
  EXPIRED,
  get,
  HandWrittenKvRun,
  ok,
  put,
  REFUSED,
  UNKNOWN,
} from '../hand-written-run.ts';

/** A trace with only calls and their results, and no messages or log entries. */
class History extends HandWrittenKvRun {
  /** Emits a sequence of successful requests that don't overlap. */
  tell(...answers: readonly (readonly [client: string, operation: Operation, found: Value])[]) {
    for (const [client, operation, found] of answers)
      this.wait(1).end(this.ask(client, 'n1', operation), ok(found));
    return this;
  }

  get explanation(): string {
    return this.violations[0]?.text ?? '';
  }
}

describe('exactly-once', () => {
  test('reports an append that returns its own value', () => {
    const run = new History().tell(['c1', put('v1.'), null], ['c2', append('v2.'), 'v1.v2.']);
    expect(run.brokenRules).toEqual(['exactly-once']);
    expect(run.violations[0]).toMatchObject({ node: 'c2' });
    expect(run.explanation).toContain('found v1.v2, which already contains its own value');
  });

  test('reports a string that was written once but appears twice', () => {
    const run = new History().tell(['c1', append('v1.'), null], ['c2', get(), 'v1.v1.']);
    expect(run.explanation).toBe('c2 found v1.v1, which contains v1 twice. c1 wrote it only once.');
  });

  test('reports an append that reappears after a put', () => {
    const run = new History().tell(['c1', append('v1.'), null], ['c1', put('v2.'), 'v1.']);
    run.tell(['c2', get(), 'v2.v1.']);
    expect(run.brokenRules).toEqual(['exactly-once']);
    expect(run.explanation).toContain('c1 appended v1 only once, and a put then overwrote it');
  });

  test('reports an append that follows a different value than it returned', () => {
    const run = new History();
    const asked = run.ask('c1', 'n1', append('v1.'));
    run.tell(['c2', put('v2.'), 'v1.'], ['c2', put('v3.'), 'v2.']);
    run.end(asked, ok('v3.'));
    expect(run.brokenRules).toEqual(['exactly-once']);
    expect(run.explanation).toContain('may have taken effect twice');
  });

  test('cites the session-expired reply after which a clerk retried its call', () => {
    const run = new History();
    const call = run.call('c1', append('v1.'));
    run.exchange(run.request('c1', 'n1', append('v1.'), '1 1'), EXPIRED);
    run.tell(['c2', put('v2.'), 'v1.'], ['c2', put('v3.'), 'v2.']);
    run.exchange(run.request('c1', 'n1', append('v1.'), '9 1'), ok('v3.')).end(call, ok('v3.'));
    const violation = run.violations.find(({ rule }) => rule === 'exactly-once');
    const texts = violation?.proof.map(({ text }) => text);
    expect(texts).toContain('receives session-expired for append x v1');
  });

  test('allows a string to appear twice if two calls wrote it', () => {
    const run = new History().tell(['c1', append('v1.'), null], ['c2', append('v1.'), 'v1.']);
    expect(run.tell(['c1', get(), 'v1.v1.']).brokenRules).toEqual([]);
    expect(run.tell(['c1', get(), 'v1.v1.v1.']).brokenRules).not.toContain('exactly-once');
  });
});

describe('fresh-answers', () => {
  test('reports a stale read, even if it began just as the write returned', () => {
    const run = new History().tell(['c1', put('v1.'), null], ['c2', put('v2.'), 'v1.']);
    run.end(run.ask('c1', 'n1', get()), ok('v1.'));
    expect(run.brokenRules).toEqual(['fresh-answers']);
    expect(run.violations[0]).toMatchObject({ node: 'c1' });
    expect(run.explanation).toContain("c1 found the stale value v1. c2's put x v2 had replaced it");
  });

  test('a write that has vanished is reported', () => {
    const run = new History().tell(['c1', put(''), null], ['c2', get(), null]);
    expect(run.brokenRules).toEqual(['fresh-answers']);
    expect(run.explanation).toMatch(/c2 found the key unset\. .* had set it/);
  });

  test('a read that overlaps a write may return the old value or the new one', () => {
    for (const found of [null, 'v1.']) {
      const run = new History();
      const read = run.ask('c2', 'n1', get());
      run.tell(['c1', put('v1.'), null]).end(read, ok(found));
      expect(run.brokenRules).toEqual([]);
    }
  });

  test('a key may hold null or the empty string more than once', () => {
    const run = new History().tell(
      ['c1', put('v1.'), null],
      ['c1', put(null), 'v1.'],
      ['c2', get(), null],
      ['c2', cas(null, ''), null],
      ['c1', put(null), ''],
      ['c1', append(''), null],
      ['c1', cas(null, 'v2.'), ''],
      ['c2', get(), ''],
    );
    expect(run.brokenRules).toEqual([]);
  });

  test('a session read may be stale', () => {
    const run = new History().tell(['c1', put('v1.'), null]);
    const call = run.call('c2', get(), { read: 'session' });
    run.exchange(run.request('c2', 'n3', get(), 'a 1'), ok(null)).end(call, ok(null));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('no-lost-update', () => {
  test('two writes that replaced the same value are reported', () => {
    const run = new History().tell(['c1', put('v1.'), null]);
    const [one, other] = [run.ask('c1', 'n1', append('v2.')), run.ask('c2', 'n2', put('v3.'))];
    run.end(one, ok('v1.')).end(other, ok('v1.'));
    expect(run.brokenRules).toEqual(['no-lost-update']);
    expect(run.explanation).toBe(
      "c1's append x v2 and c2's put x v3 both replaced v1, so one of the two writes is lost.",
    );
  });

  test('two writes that both found the key unset are reported', () => {
    const run = new History();
    const calls = [run.ask('c1', 'n1', put('v1.')), run.ask('c2', 'n2', put('v2.'))];
    for (const call of calls) run.end(call, ok(null));
    expect(run.explanation).toContain('both found the key unset, so one of the two writes is lost');
  });
});

describe('keeps-writes and nothing-invented', () => {
  test('reports a value that contains an append but not the one before it', () => {
    const run = new History().tell(['c1', append('v1.'), null], ['c2', append('v2.'), 'v1.']);
    expect(run.tell(['c1', get(), 'v2.']).brokenRules).toEqual(['keeps-writes']);
    expect(run.explanation).toBe(
      'c1 found v2. c2 had appended v2 to a value that contained v1. That part is now missing.',
    );
  });

  test('a value that nobody wrote to this key is reported', () => {
    const run = new History().tell(['c1', put('v1.', 'y'), null], ['c2', get(), 'v1.']);
    expect(run.brokenRules).toEqual(['nothing-invented']);
    expect(run.explanation).toBe('c2 found v1. No client wrote v1 to x.');
  });
});

describe('writes with an unknown outcome', () => {
  test('they may take effect after later writes by the same client, or never', () => {
    for (const outcome of [UNKNOWN, null, REFUSED]) {
      const run = new History().tell(['c1', put('v1.'), null]);
      run.end(run.ask('c1', 'n1', append('v2.')), outcome).tell(['c1', append('v3.'), 'v1.']);
      expect(run.tell(['c1', get(), 'v1.v3.']).brokenRules).toEqual([]);
      expect(run.tell(['c1', get(), 'v1.v3.v2.']).brokenRules).toEqual([]);
    }
  });

  test('a write may take effect after its client has crashed', () => {
    const run = new History();
    run.call('c1', put('v1.'));
    run.crash('c1').start('c1').tell(['c1', get(), null], ['c1', get(), 'v1.']);
    expect(run.brokenRules).toEqual([]);
  });

  test('they take effect at most once', () => {
    const run = new History();
    run.end(run.ask('c1', 'n1', put('v1.')), UNKNOWN);
    run.tell(['c2', put('v2.'), 'v1.'], ['c2', get(), 'v1.']);
    expect(run.brokenRules).toEqual(['fresh-answers']);
  });
});
