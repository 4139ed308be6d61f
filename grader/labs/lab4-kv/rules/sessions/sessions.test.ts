import { describe, expect, test } from 'vitest';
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
  test('one number for two calls is reported', () => {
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

  test('two numbers for one call are reported', () => {
    const run = new HandWrittenKvRun();
    run.call('c1', append('v1.'));
    run.request('c1', 'n1', append('v1.'), 'a 1');
    run.request('c1', 'n2', append('v1.'), 'a 2');
    expect(run.brokenRules).toEqual(['one-number-per-call']);
    expect(run.violations[0]?.text).toContain(
      'number 1, and retried it as client a, sequence number 2',
    );
  });

  test('a write of a clerk without a number is reported; a single request may have none', () => {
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

  test('two clients with one name are reported, even if they call the same', () => {
    const run = new HandWrittenKvRun().complete('c1', get(), null, 'a 1');
    run.call('c2', get());
    run.request('c2', 'n1', get(), 'a 1');
    expect(run.brokenRules).toEqual(['one-number-per-call']);
    expect(run.violations[0]?.text).toContain('c1 had already used that pair for get x.');
  });

  test('a name that comes back after a crash is reported', () => {
    const run = new HandWrittenKvRun().complete('c1', get(), null, 'a 1');
    run.crash('c1').start('c1').call('c1', get());
    run.request('c1', 'n1', get(), 'a 1');
    expect(run.violations[0]?.text).toContain('used that pair for get x before the restart.');
  });

  test('all requests of a call may leave together, and later copies carry the same number', () => {
    const run = new HandWrittenKvRun();
    run.call('c1', put('v1.'));
    for (const to of ['n1', 'n2', 'n3', 'n1']) run.request('c1', to, put('v1.'), 'a 1');
    expect(run.brokenRules).toEqual([]);
  });

  test('an operation that is called again has another number', () => {
    const run = new HandWrittenKvRun().complete('c1', put('v1.'), null, 'a 1');
    run.complete('c1', put(null), 'v1.', 'a 2').complete('c1', put(null), null, 'a 3');
    run.complete('c1', get(), null, 'a 4').complete('c1', get(), null, 'a 5');
    run.complete('c1', put('v1.'), null, 'a 6').complete('c2', put('v1.'), 'v1.', 'b 1');
    expect(run.brokenRules).toEqual([]);
  });

  test('two clerks of one client have two names', () => {
    const run = new HandWrittenKvRun();
    run.call('c1', put('v1.'), {}, 0);
    run.call('c1', put('v2.'), {}, 1);
    run.request('c1', 'n1', put('v1.'), 'a 1');
    run.request('c1', 'n1', put('v2.'), 'b 1');
    expect(run.brokenRules).toEqual([]);
  });

  test('a single request without a session may stand beside those of clerks', () => {
    const run = new HandWrittenKvRun().complete('c1', put('v1.'), null, 'a 1');
    run.completeAsk('c1', put('v1.'), 'v1.').completeAsk('c1', get(), 'v1.');
    expect(run.brokenRules).toEqual([]);
  });

  test('a clerk whose session is forgotten may ask again under a new name', () => {
    const run = new HandWrittenKvRun();
    for (let i = 0; i < 21; i++) run.apply({ register: true });
    run.call('c1', put('v1.'));
    run.exchange(run.request('c1', 'n1', put('v1.'), 'a 1'), EXPIRED);
    run.request('c1', 'n1', put('v1.'), 'b 1');
    expect(run.brokenRules).toEqual([]);
  });
});

describe('repeats-first-answer', () => {
  test('another answer to the same number is reported', () => {
    const run = new HandWrittenKvRun().complete('c1', append('v1.'), null, 'a 1');
    run.exchange(run.request('c1', 'n2', append('v1.'), 'a 1'), ok('v1.'));
    expect(run.brokenRules).toEqual(['repeats-first-answer']);
    expect(run.violations[0]).toMatchObject({ node: 'n2' });
    expect(run.violations[0]?.text).toBe(
      'The first reply to c1\'s append x v1 was "found nothing", but n2 replied "found ' +
        'v1" to a duplicate.',
    );
  });

  test('a lock that was taken is not refused when it is requested again', () => {
    const run = new HandWrittenKvRun().complete('c1', cas(null, 'c1'), null, 'a 1');
    run.exchange(run.request('c1', 'n1', cas(null, 'c1'), 'a 1'), ok('c1'));
    expect(run.brokenRules).toEqual(['repeats-first-answer']);
  });

  test('nobody waits for the reply to a copy of an older call, so it may say anything', () => {
    const run = new HandWrittenKvRun().complete('c1', append('v1.'), null, 'a 1');
    run.complete('c1', append('v2.'), 'v1.', 'a 2');
    run.exchange(run.request('c1', 'n1', append('v1.'), 'a 1'), UNKNOWN);
    run.exchange(run.request('c1', 'n2', append('v1.'), 'a 1'), ok(null));
    run.exchange(run.request('c1', 'n2', append('v1.'), 'a 1'), ok('v1.'));
    expect(run.brokenRules).toEqual([]);
    run.exchange(run.request('c1', 'n2', append('v2.'), 'a 2'), ok(null));
    expect(run.brokenRules).toEqual(['repeats-first-answer']);
  });

  test('a read may be done again, and so may a write without a session', () => {
    const run = new HandWrittenKvRun().complete('c1', get(), null, 'a 1');
    run.completeAsk('c2', append('v1.'), null).completeAsk('c2', append('v1.'), 'v1.');
    run.exchange(run.request('c1', 'n1', get(), 'a 1'), ok('v1.v1.'));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('returns-own-answer', () => {
  test('an answer that no reply had brought is reported', () => {
    const run = new HandWrittenKvRun();
    const call = run.call('c1', get());
    run.exchange(run.request('c1', 'n1', get(), 'a 1'), ok(null));
    run.end(call, ok(''));
    expect(run.brokenRules).toContain('returns-own-answer');
    expect(run.violations[0]).toMatchObject({ node: 'c1' });
    expect(run.violations[0]?.text).toContain("c1's get x returned '', but");
  });

  test('the answer to an equal call before it is not its own', () => {
    const run = new HandWrittenKvRun();
    const first = run.call('c1', get());
    const early = run.request('c1', 'n1', get(), 'a 1');
    run.end(first, UNKNOWN).wait(10);
    const second = run.call('c1', get());
    run.exchange(early, ok(null)).end(second, ok(null));
    expect(run.brokenRules).toContain('returns-own-answer');
  });

  test('the answer to any of its requests will do, also if another reply overtook it', () => {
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
  /** Client a has made a call, and then so many others have. */
  function afterOthers(count: number): HandWrittenKvRun {
    const run = new HandWrittenKvRun().complete('c1', put('v0.', 'y'), null, 'a 1');
    for (let i = 1; i <= count; i++) run.complete('c2', put(`v${i}.`, `y${i}`), null, `b${i} 1`);
    return run;
  }
  const retry = (run: HandWrittenKvRun): readonly string[] =>
    run.exchange(run.request('c1', 'n1', get(), 'a 2'), EXPIRED).brokenRules;

  test('a session that is forgotten after 19 others is reported, and not after 20', () => {
    const run = afterOthers(19);
    expect(retry(run)).toEqual(['keeps-recent-sessions']);
    expect(run.violations[0]).toMatchObject({ node: 'n1' });
    expect(run.violations[0]?.text).toContain('at most 19 other sessions have been used since');
    expect(retry(afterOthers(20))).toEqual([]);
  });

  test('registrations count, one by one or many in an entry', () => {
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

  test('a client that registers and then calls is one session', () => {
    const registerAndCall = (run: HandWrittenKvRun, id: string): void => {
      const came = run.deliver(run.send('c2', 'n1', 'RegisterClient', {}));
      run.apply({ register: true }).reply(came, { status: 'ok', clientId: id });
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

  test('what stands beside a request is not a registration', () => {
    const run = afterOthers(0);
    for (let i = 2; i < 30; i++)
      run.apply({
        tag: { node: 'n1' },
        request: { operation: get(), session: toSession(`b ${i}`) },
      });
    expect(retry(run)).toEqual(['keeps-recent-sessions']);
  });

  test('a session must be known as soon as it is registered', () => {
    const run = afterOthers(25);
    const came = run.deliver(run.send('c1', 'n1', 'RegisterClient', {}));
    run.apply({ register: true }).reply(came, { status: 'ok', clientId: '27' });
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
  /** So many clients call one after the other, and then so many of them call again. */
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

  test('41 sessions that are known at the same time are reported, and 40 are not', () => {
    expect(callTwice(41)).toEqual(['forgets-old-sessions']);
    expect(callTwice(40)).toEqual([]);
  });

  test('a session that is never used again may have been forgotten', () => {
    expect(callTwice(60, 40)).toEqual([]);
  });
});
