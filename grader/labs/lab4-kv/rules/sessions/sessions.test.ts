import { describe, expect, test } from 'vitest';
import type { Plain } from '#harness';
import {
  append,
  cas,
  EXPIRED,
  get,
  HandWrittenKvRun,
  ok,
  put,
  toSession,
  UNKNOWN,
} from '../hand-written-run.ts';

describe('one-number-per-call', () => {
  test('reports two calls with the same sequence number', () => {
    const run = new HandWrittenKvRun().complete('c1', put('v1.'), null, 'a 1');
    run.call('c1', put('v2.'));
    run.request('c1', 'n1', put('v2.'), 'a 1');
    expect(run.brokenRules).toEqual(['one-number-per-call']);
    expect(run.violations[0]).toMatchObject({ node: 'c1' });
    expect(run.violations[0]?.text).toBe(
      'c1 sent put x v2 as client a, sequence number 1. c1 had already used that pair ' +
        'for put x v1.',
    );
  });

  test('reports a retry with a different sequence number', () => {
    const run = new HandWrittenKvRun();
    run.call('c1', append('v1.'));
    run.request('c1', 'n1', append('v1.'), 'a 1');
    run.request('c1', 'n2', append('v1.'), 'a 2');
    expect(run.brokenRules).toEqual(['one-number-per-call']);
    expect(run.violations[0]?.text).toContain(
      'number 1, and retried it as client a, sequence number 2',
    );
  });

  test("a clerk's write needs a session, but a single request does not", () => {
    const run = new HandWrittenKvRun();
    run.ask('c2', 'n1', put('v1.'));
    run.request('c2', 'n1', put('v1.'));
    run.call('c1', get());
    run.request('c1', 'n1', get());
    expect(run.brokenRules).toEqual([]);
    run.call('c3', put('v2.'));
    run.request('c3', 'n1', put('v2.'));
    expect(run.brokenRules).toEqual(['one-number-per-call']);
    expect(run.violations[0]?.text).toContain('to n1 without a session');
  });

  test('reports two clients that share an ID, even for identical operations', () => {
    const run = new HandWrittenKvRun().complete('c1', get(), null, 'a 1');
    run.call('c2', get());
    run.request('c2', 'n1', get(), 'a 1');
    expect(run.brokenRules).toEqual(['one-number-per-call']);
    expect(run.violations[0]?.text).toContain('c1 had already used that pair for get x.');
  });

  test('reports a client ID that is reused after a crash', () => {
    const run = new HandWrittenKvRun().complete('c1', get(), null, 'a 1');
    run.crash('c1').start('c1').call('c1', get());
    run.request('c1', 'n1', get(), 'a 1');
    expect(run.violations[0]?.text).toContain('used that pair for get x before the restart.');
  });

  test('concurrent requests and retries of one call may share a sequence number', () => {
    const run = new HandWrittenKvRun();
    run.call('c1', put('v1.'));
    for (const to of ['n1', 'n2', 'n3', 'n1']) run.request('c1', to, put('v1.'), 'a 1');
    expect(run.brokenRules).toEqual([]);
  });

  test('a new call of the same operation may use a new sequence number', () => {
    const run = new HandWrittenKvRun().complete('c1', put('v1.'), null, 'a 1');
    run.complete('c1', put(null), 'v1.', 'a 2').complete('c1', put(null), null, 'a 3');
    run.complete('c1', get(), null, 'a 4').complete('c1', get(), null, 'a 5');
    run.complete('c1', put('v1.'), null, 'a 6').complete('c2', put('v1.'), 'v1.', 'b 1');
    expect(run.brokenRules).toEqual([]);
  });

  test('two clerks with different IDs may use the same sequence number', () => {
    const run = new HandWrittenKvRun();
    run.call('c1', put('v1.'), {}, 0);
    run.call('c1', put('v2.'), {}, 1);
    run.request('c1', 'n1', put('v1.'), 'a 1');
    run.request('c1', 'n1', put('v2.'), 'b 1');
    expect(run.brokenRules).toEqual([]);
  });

  test('requests without a session may be mixed with clerk calls', () => {
    const run = new HandWrittenKvRun().complete('c1', put('v1.'), null, 'a 1');
    run.completeAsk('c1', put('v1.'), 'v1.').completeAsk('c1', get(), 'v1.');
    expect(run.brokenRules).toEqual([]);
  });

  test('a clerk whose session has expired may retry with a new ID', () => {
    const run = new HandWrittenKvRun();
    for (let i = 0; i < 21; i++) run.apply({ register: true });
    run.call('c1', put('v1.'));
    run.exchange(run.request('c1', 'n1', put('v1.'), 'a 1'), EXPIRED);
    run.request('c1', 'n1', put('v1.'), 'b 1');
    expect(run.brokenRules).toEqual([]);
  });
});

describe('repeats-first-answer', () => {
  test('reports a duplicate that gets a different result', () => {
    const run = new HandWrittenKvRun().complete('c1', append('v1.'), null, 'a 1');
    run.exchange(run.request('c1', 'n2', append('v1.'), 'a 1'), ok('v1.'));
    expect(run.brokenRules).toEqual(['repeats-first-answer']);
    expect(run.violations[0]).toMatchObject({ node: 'n2' });
    expect(run.violations[0]?.text).toBe(
      'The first reply to c1\'s append x v1 was "found nothing", but n2 replied "found ' +
        'v1" to a duplicate.',
    );
  });

  test('a retry of a successful cas must not report failure', () => {
    const run = new HandWrittenKvRun().complete('c1', cas(null, 'c1'), null, 'a 1');
    run.exchange(run.request('c1', 'n1', cas(null, 'c1'), 'a 1'), ok('c1'));
    expect(run.brokenRules).toEqual(['repeats-first-answer']);
  });

  test('a duplicate of an earlier call may get any reply', () => {
    const run = new HandWrittenKvRun().complete('c1', append('v1.'), null, 'a 1');
    run.complete('c1', append('v2.'), 'v1.', 'a 2');
    run.exchange(run.request('c1', 'n1', append('v1.'), 'a 1'), UNKNOWN);
    run.exchange(run.request('c1', 'n2', append('v1.'), 'a 1'), ok(null));
    run.exchange(run.request('c1', 'n2', append('v1.'), 'a 1'), ok('v1.'));
    expect(run.brokenRules).toEqual([]);
    run.exchange(run.request('c1', 'n2', append('v2.'), 'a 2'), ok(null));
    expect(run.brokenRules).toEqual(['repeats-first-answer']);
  });

  test('reads, and writes without a session, may be executed again', () => {
    const run = new HandWrittenKvRun().complete('c1', get(), null, 'a 1');
    run.completeAsk('c2', append('v1.'), null).completeAsk('c2', append('v1.'), 'v1.');
    run.exchange(run.request('c1', 'n1', get(), 'a 1'), ok('v1.v1.'));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('returns-own-answer', () => {
  test('reports a result that did not come from any reply', () => {
    const run = new HandWrittenKvRun();
    const call = run.call('c1', get());
    run.exchange(run.request('c1', 'n1', get(), 'a 1'), ok(null));
    run.end(call, ok(''));
    expect(run.brokenRules).toContain('returns-own-answer');
    expect(run.violations[0]).toMatchObject({ node: 'c1' });
    expect(run.violations[0]?.text).toContain("c1's get x returned '', but");
  });

  test('reports a result taken from the reply to an earlier, identical call', () => {
    const run = new HandWrittenKvRun();
    const first = run.call('c1', get());
    const early = run.request('c1', 'n1', get(), 'a 1');
    run.end(first, UNKNOWN).wait(10);
    const second = run.call('c1', get());
    run.exchange(early, ok(null)).end(second, ok(null));
    expect(run.brokenRules).toContain('returns-own-answer');
  });

  test("accepts the reply to any of the call's requests, not just the first to arrive", () => {
    const run = new HandWrittenKvRun();
    const call = run.call('c1', get());
    const first = run.deliver(run.request('c1', 'n1', get(), 'a 1'));
    const second = run.deliver(run.request('c1', 'n2', get(), 'a 1'));
    run.completeAsk('c2', put('v1.'), null);
    run.deliver(run.reply(second, ok('v1.')));
    run.deliver(run.reply(first, ok(null)));
    run.end(call, ok(null));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('keeps-recent-sessions', () => {
  /** Builds a run in which client "a" makes a call, and then `count` other clients do. */
  function afterOthers(count: number): HandWrittenKvRun {
    const run = new HandWrittenKvRun().complete('c1', put('v0.', 'y'), null, 'a 1');
    for (let i = 1; i <= count; i++) run.complete('c2', put(`v${i}.`, `y${i}`), null, `b${i} 1`);
    return run;
  }
  const retry = (run: HandWrittenKvRun): readonly string[] =>
    run.exchange(run.request('c1', 'n1', get(), 'a 2'), EXPIRED).brokenRules;

  test('a session may expire after 20 others have been used, but not after 19', () => {
    const run = afterOthers(19);
    expect(retry(run)).toEqual(['keeps-recent-sessions']);
    expect(run.violations[0]).toMatchObject({ node: 'n1' });
    expect(run.violations[0]?.text).toContain('at most 19 other sessions have been used since');
    expect(retry(afterOthers(20))).toEqual([]);
  });

  test('counts registrations, whether or not they are batched', () => {
    for (const batch of [
      Array.from({ length: 20 }, (_, i) => ({ register: i })),
      Array.from({ length: 20 }, () => 'register'),
    ]) {
      expect(retry(afterOthers(0).apply({ tag: { node: 'n1' }, batch }))).toEqual([]);
      const run = afterOthers(0);
      for (const command of batch) run.apply({ tag: 'n1 7', command });
      expect(retry(run)).toEqual([]);
    }
  });

  const request = { operation: get(), session: toSession('b 1') };
  describe.each<[string, (items: string[]) => Plain]>([
    ['strings next to a request', (items) => ({ batch: [...items, request] })],
    ['fields of an object', (items) => ({ ...Object.fromEntries(items.entries()), request })],
    ['operations', (items) => [...items.map((operation) => ({ operation })), request]],
    ['a count inside a request', (items) => ({ ...request, registrations: items.length })],
  ])('with registrations logged as %s', (_, encode) => {
    const ENDINGS = ['ok', 'unknown', 'a crash', 'no reply'];

    /** Commits one batch that holds client b's request and `count` registrations. */
    function register(run: HandWrittenKvRun, count: number, ending: string): HandWrittenKvRun {
      const items = Array.from({ length: count }, () => 'register');
      const arrived = items.map(() => run.deliver(run.send('c2', 'n2', 'RegisterClient', {})));
      const command = encode(items);
      run.probe('n2', 'proposed', { command, n: 1, where: { index: 2, term: 1 } });
      if (ending === 'unknown') for (const one of arrived) run.reply(one, UNKNOWN);
      if (ending === 'a crash') run.crash('n2');
      run.apply(command);
      if (ending === 'ok')
        for (const [i, one] of arrived.entries())
          run.reply(one, { status: 'ok', clientId: `${i}` });
      return run;
    }

    test.each(ENDINGS)('counts those that end with %s', (ending) => {
      expect(retry(register(afterOthers(0), 19, ending))).toEqual([]);
      expect(retry(register(afterOthers(0), 18, ending))).toEqual(['keeps-recent-sessions']);
    });

    function propose(run: HandWrittenKvRun, index: number, count: number): void {
      const command = encode(Array.from({ length: count }, () => 'register'));
      run.probe('n2', 'proposed', { command, n: index, where: { index, term: 1 } }).apply(command);
    }

    test.each([0, 100])('counts those that are proposed again after %i ms', (ms) => {
      const [enough, tooFew] = [10, 9].map((count) => {
        const run = register(afterOthers(0), count, 'no reply');
        propose(run.wait(ms), 3, count);
        return retry(run);
      });
      expect([enough, tooFew]).toEqual([[], ['keeps-recent-sessions']]);
    });

    test('counts those that are proposed after the reply unknown', () => {
      const run = new HandWrittenKvRun();
      for (let i = 0; i < 19; i++)
        run.reply(run.deliver(run.send('c2', 'n2', 'RegisterClient', {})), UNKNOWN);
      run.complete('c1', put('v0.', 'y'), null, 'a 1');
      propose(run, 2, 19);
      expect(retry(run)).toEqual([]);
    });

    test.each(ENDINGS.slice(0, 3))('ignores earlier ones that ended with %s', (ending) => {
      const run = register(new HandWrittenKvRun().apply(null), 20, ending);
      run.complete('c1', put('v0.', 'y'), null, 'a 1');
      expect(retry(run)).toEqual(['keeps-recent-sessions']);
    });
  });

  test('a client that registers and then makes a call counts as one session', () => {
    const registerAndCall = (run: HandWrittenKvRun, id: string): void => {
      const arrived = run.deliver(run.send('c2', 'n1', 'RegisterClient', {}));
      run.apply({ register: true }).reply(arrived, { status: 'ok', clientId: id });
      run.complete('c2', put(`v${id}.`, `y${id}`), null, `${id} 1`);
    };
    for (const [others, broken] of [
      [19, ['keeps-recent-sessions']],
      [20, []],
    ] as const) {
      const run = afterOthers(0);
      for (let i = 1; i <= others; i++) registerAndCall(run, `${i}`);
      expect(retry(run)).toEqual(broken);
    }
  });

  test('metadata next to a request does not count as a registration', () => {
    const run = afterOthers(0);
    for (let i = 2; i < 30; i++)
      run.apply({
        tag: { node: 'n1' },
        request: { operation: get(), session: toSession(`b ${i}`) },
      });
    expect(retry(run)).toEqual(['keeps-recent-sessions']);
  });

  test('a newly registered session must not expire', () => {
    const run = afterOthers(25);
    const arrived = run.deliver(run.send('c1', 'n1', 'RegisterClient', {}));
    run.apply({ register: true }).reply(arrived, { status: 'ok', clientId: '27' });
    run.exchange(run.request('c1', 'n1', get(), '27 1'), EXPIRED);
    expect(run.brokenRules).toEqual(['keeps-recent-sessions']);
  });

  test('a server that says session-expired to everything is reported', () => {
    const run = new HandWrittenKvRun();
    run.exchange(run.request('c1', 'n1', get(), 'a 1'), EXPIRED);
    expect(run.violations[0]?.text).toContain('at most 0 other sessions have been used so far');
  });
});

describe('forgets-old-sessions', () => {
  /** Makes one call from each client, then a second call from the first `again` clients. */
  function callTwice(clients: number, again = clients): readonly string[] {
    const run = new HandWrittenKvRun();
    for (const [round, count] of [clients, again].entries())
      for (let i = 0; i < count; i++) {
        const value = `v${round} ${i}.`;
        run.complete(
          'c1',
          put(value, `y${i}`),
          round === 0 ? null : `v0 ${i}.`,
          `a${i} ${round + 1}`,
        );
      }
    return run.brokenRules;
  }

  test('allows 40 sessions at a time, but not 41', () => {
    expect(callTwice(41)).toEqual(['forgets-old-sessions']);
    expect(callTwice(40)).toEqual([]);
  });

  test('a session that is never used again does not count', () => {
    expect(callTwice(60, 40)).toEqual([]);
  });
});
