import { describe, expect, test } from 'vitest';
import { append, get, HandWrittenKvRun, put } from '../hand-written-run.ts';
import { lab4Rules } from '../index.ts';

describe('one-name-per-clerk', () => {
  test('reports two clerks that share an ID, even with different sequence numbers', () => {
    const run = new HandWrittenKvRun();
    run.call('c1', put('v1.'), {}, 0);
    run.call('c1', put('v2.'), {}, 1);
    run.request('c1', 'n1', put('v1.'), 'a 1');
    run.request('c1', 'n1', put('v2.'), 'a 2');
    expect(run.brokenRules).toEqual(['one-name-per-clerk']);
    expect(run.violations[0]).toMatchObject({ node: 'c1' });
    expect(run.violations[0]?.text).toBe(
      "c1's clerk 1 used the client ID a, and so did c1's clerk 0. The servers can't " +
        'tell them apart.',
    );
  });

  test('reports a client ID that is reused after a crash', () => {
    const run = new HandWrittenKvRun().complete('c1', put('v1.'), null, 'a 1');
    run.crash('c1').start('c1').call('c1', put('v2.'));
    run.request('c1', 'n1', put('v2.'), 'a 2');
    expect(run.brokenRules).toEqual(['one-name-per-clerk']);
    expect(run.violations[0]?.text).toContain("c1's clerk 0 before the restart");
  });

  test('a clerk may use several IDs and contact several servers', () => {
    const run = new HandWrittenKvRun().complete('c1', put('v1.'), null, 'a 1');
    run.call('c1', put('v2.'), {}, 0);
    run.call('c1', put('v3.'), {}, 1);
    run.request('c1', 'n1', put('v2.'), 'b 1');
    run.request('c1', 'n2', put('v2.'), 'b 1');
    run.request('c1', 'n1', put('v3.'), 'c 1');
    expect(run.brokenRules).toEqual([]);
  });

  test('a request that several clerks may have sent proves nothing', () => {
    const run = new HandWrittenKvRun();
    for (const operation of [get(), append('v1.')]) {
      run.call('c1', operation, {}, 0);
      run.call('c1', operation, {}, 1);
    }
    run.request('c1', 'n1', get(), 'a 1');
    run.request('c1', 'n1', append('v1.'), 'b 1');
    run.call('c1', put('v2.'), {}, 1);
    run.request('c1', 'n1', put('v2.'), 'a 2');
    expect(run.brokenRules).toEqual([]);
  });
});

describe('uses-given-name', () => {
  function registerAs(clientId: string): HandWrittenKvRun {
    const run = new HandWrittenKvRun(['c1'], ['n1', 'n2'], lab4Rules);
    const arrived = run.deliver(run.send('c1', 'n1', 'RegisterClient', {}));
    run.apply({ register: true }).reply(arrived, { status: 'ok', clientId });
    return run;
  }

  test('reports an ID that the clerk chose itself', () => {
    const run = registerAs('7');
    run.request('c1', 'n1', get(), 'c1-0.25 1');
    expect(run.brokenRules).toEqual(['uses-given-name']);
    expect(run.violations[0]?.text).toBe(
      'c1 used the client ID c1-0.25, but no server has returned that as the clientId ' +
        'of a RegisterClient reply.',
    );
  });

  test('a clerk may use its ID with any server, and send requests without one', () => {
    const run = registerAs('7');
    run.request('c1', 'n2', get(), '7 1');
    run.request('c1', 'n2', get());
    expect(run.brokenRules).toEqual([]);
  });
});
