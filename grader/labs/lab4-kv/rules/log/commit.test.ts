import { describe, expect, test } from 'vitest';
import {
  append,
  cas,
  get,
  HandWrittenKvRun,
  ok,
  put,
  REFUSED,
  toSession,
  UNKNOWN,
} from '../hand-written-run.ts';

/** Starts a run in which n1 has received a request from c1. */
function asked(operation = put('v1.')) {
  const run = new HandWrittenKvRun();
  const call = run.ask('c1', 'n1', operation);
  const sent = run.request('c1', 'n1', operation);
  return { run, call, sent, operation, arrived: run.deliver(sent) };
}

describe('answers-after-commit', () => {
  test('a write that is confirmed before any server applied it is reported', () => {
    const { run, arrived } = asked();
    run.reply(arrived, ok(null));
    expect(run.brokenRules).toEqual(['answers-after-commit']);
    expect(run.violations[0]).toMatchObject({ node: 'n1' });
    expect(run.violations[0]?.text).toMatch(
      /^n1 replied ok to c1's put x v1 before the grader saw/,
    );
  });

  test('an entry with a different operation does not count', () => {
    const { run, arrived } = asked();
    run.apply({ operation: put('v2.') }).reply(arrived, ok(null));
    expect(run.brokenRules).toEqual(['answers-after-commit']);
  });

  test('the proof shows that the server had the request in its log', () => {
    const { run, arrived, operation } = asked();
    run.probe('n1', 'proposed', { command: { operation }, where: { index: 1, term: 1 } }).wait(5);
    run.apply({ operation: put('v2.') }).reply(arrived, ok(null));
    expect(run.violations[0]?.proof.map(({ text }) => text)).toEqual([
      'proposes put x v1 as entry 1',
      'applies entry 1: put x v2',
      'replies ok to put x v1',
    ]);
  });

  test('an entry may hold a wrapped batch with extra fields', () => {
    const { run, arrived, operation } = asked();
    const other = run.deliver(run.request('c2', 'n1', append('v2.'), 'a 1'));
    run.apply({
      tag: { node: 'n1' },
      batch: [{ operation }, { operation: append('v2.'), session: toSession('a 1') }],
    });
    run.reply(arrived, ok(null));
    run.reply(other, ok('v1.'));
    expect(run.brokenRules).toEqual([]);
  });

  test("a follower may relay the leader's reply before applying the entry", () => {
    const { run, operation } = asked();
    const arrived = run.deliver(run.request('c1', 'n2', operation));
    run.exchange(run.request('n2', 'n1', operation), ok(null));
    run.violations.length = 0;
    run.apply({ operation }, ['n1']).reply(arrived, ok(null));
    expect(run.brokenRules).toEqual([]);
  });

  test('an operation that changed nothing needs no entry', () => {
    const run = new HandWrittenKvRun();
    run.exchange(run.request('c1', 'n1', get()), ok(null));
    run.exchange(run.request('c1', 'n1', cas('v7.', 'v8.')), ok(null));
    run.exchange(run.request('c1', 'n1', put(null)), ok(null));
    expect(run.brokenRules).toEqual([]);
    run.exchange(run.request('c1', 'n1', append('')), ok(null));
    expect(run.brokenRules).toEqual(['answers-after-commit']);
  });

  test('a duplicate may be answered without a second entry', () => {
    const run = new HandWrittenKvRun().complete('c1', put('v1.'), null, 'a 1');
    run.exchange(run.request('c1', 'n2', put('v1.'), 'a 1'), ok(null));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('refusal-is-final', () => {
  test('reports a rejected write that is executed later', () => {
    const { run, arrived, operation } = asked();
    run.reply(arrived, REFUSED);
    run.wait(30).apply({ operation }, ['n2']);
    expect(run.brokenRules).toEqual(['refusal-is-final']);
    expect(run.violations[0]).toMatchObject({ node: 'n1' });
    expect(run.violations[0]?.text).toContain("n1 replied not-leader to c1's put x v1");
    expect(run.violations[0]?.proof.map(({ node }) => node)).toEqual(['n1', 'n2']);
  });

  test('reports a write that is rejected after it was executed', () => {
    const { run, arrived, operation } = asked();
    run.apply({ operation }, ['n2']).wait(5).reply(arrived, REFUSED);
    expect(run.brokenRules).toEqual(['refusal-is-final']);
    expect(run.violations[0]?.proof.map(({ node }) => node)).toEqual(['n2', 'n1']);
  });

  test.each(['proposes', 'forwards'])(
    'the server that %s it is blamed, not the last to refuse',
    (verb) => {
      const { run, arrived, operation } = asked();
      const where = { index: 1, term: 1 };
      if (verb === 'forwards') run.send('n1', 'n2', 'ClientRequest', { operation });
      else run.probe('n1', 'proposed', { command: { operation }, where });
      run.wait(5).reply(arrived, REFUSED);
      run.wait(5).exchange(run.request('c1', 'n3', operation), REFUSED);
      run.wait(30).apply({ operation }, ['n2']);
      expect(run.violations).toMatchObject([{ rule: 'refusal-is-final', node: 'n1' }]);
      expect(run.violations[0]?.proof.map(({ node }) => node)).toEqual(['n1', 'n1', 'n2']);
      expect(run.violations[0]?.proof[0]?.text).toContain(`${verb} put x v1`);
    },
  );

  test('a write that returned unknown may be executed a minute later', () => {
    const { run, call, arrived, operation } = asked();
    run.deliver(run.reply(arrived, UNKNOWN));
    run.end(call, UNKNOWN).completeAsk('c1', put('v2.'), null).wait(60_000).apply({ operation });
    run.completeAsk('c2', get(), 'v1.');
    expect(run.brokenRules).toEqual([]);
  });

  test('one server may execute a request that another has rejected', () => {
    const { run, arrived, operation } = asked();
    run.reply(arrived, REFUSED);
    run.deliver(run.request('c1', 'n2', operation));
    run.apply({ operation });
    expect(run.brokenRules).toEqual([]);
  });

  test('a clerk may send a request to all servers at once', () => {
    const run = new HandWrittenKvRun();
    const call = run.call('c1', put('v1.'));
    const sent = ['n1', 'n2', 'n3'].map((to) => run.request('c1', to, put('v1.'), 'a 1'));
    const [first, second, third] = sent.map((one) => run.deliver(one));
    if (!first || !second || !third) throw new Error('three were sent');
    run.deliver(run.reply(second, REFUSED));
    run.apply({ operation: put('v1.'), session: toSession('a 1') });
    run.deliver(run.reply(third, REFUSED));
    run.deliver(run.reply(first, ok(null)));
    run.end(call, ok(null));
    expect(run.brokenRules).toEqual([]);
  });

  test('a server may execute one copy of a request, and refuse the other', () => {
    const { run, call, sent, operation } = asked();
    run.deliver(run.reply(run.deliverCopy(sent), REFUSED));
    run.end(call, REFUSED).apply({ operation }).completeAsk('c2', get(), 'v1.');
    expect(run.brokenRules).toEqual([]);
  });

  test('a follower may relay a rejection even if the leader executed a duplicate', () => {
    const { run, arrived, operation } = asked();
    const passedOn = run.request('n1', 'n2', operation);
    run.deliver(passedOn);
    run.deliver(run.reply(run.deliverCopy(passedOn), REFUSED));
    run.reply(arrived, REFUSED);
    run.apply({ operation });
    expect(run.brokenRules).toEqual([]);
  });

  test('a follower must not reject a forwarded request that is still unanswered', () => {
    const { run, arrived, operation } = asked();
    run.deliver(run.request('n1', 'n2', operation));
    run.reply(arrived, REFUSED);
    run.apply({ operation });
    expect(run.brokenRules).toEqual(['refusal-is-final']);
  });

  test('a rejected read may appear in the log', () => {
    const { run, arrived, operation } = asked(get());
    run.reply(arrived, REFUSED);
    run.apply({ operation });
    expect(run.brokenRules).toEqual([]);
  });
});

describe('replicas-agree', () => {
  test('reports two replicas that differ after the same entry', () => {
    const run = new HandWrittenKvRun().apply({ operation: put('v1.') });
    run.peek('n1', 'v1.').peek('n2', null);
    expect(run.brokenRules).toEqual(['replicas-agree']);
    expect(run.violations[0]).toMatchObject({ node: 'n2' });
    expect(run.violations[0]?.text).toBe('After entry 1, key x holds v1 on n1, but nothing on n2.');
  });

  test('the report does not mention a snapshot that was restored before a crash', () => {
    const command = { operation: put('v1.') };
    const run = new HandWrittenKvRun().apply(command, ['n2']);
    run.probe('n1', 'restore', { lastIncludedIndex: 1, data: {} }).crash('n1').start('n1');
    run.probe('n1', 'apply', { index: 1, command }).peek('n2', 'v1.').peek('n1', null);
    expect(run.brokenRules).toEqual(['replicas-agree']);
    expect(run.violations[0]?.text).not.toContain('snapshot');
  });

  test('the report mentions that a replica was restored from a snapshot', () => {
    const run = new HandWrittenKvRun().apply({ operation: put('v1.') });
    run.peek('n1', 'v1.').crash('n1').start('n1');
    run.probe('n1', 'restore', { lastIncludedIndex: 1, data: {} }).peek('n1', null);
    expect(run.brokenRules).toEqual(['replicas-agree']);
    expect(run.violations[0]?.text).toContain(
      'key x held v1 on n1 the first time, but now it holds nothing. n1 was told to restore a',
    );
  });

  test('says so if a server executes a command only after Raft has applied it', () => {
    const run = new HandWrittenKvRun().apply({ operation: put('v1.') });
    run.peek('n1', null).peek('n1', 'v1.');
    expect(run.violations[0]?.text).toContain(
      'on n1, but key x held nothing, and changed to v1 only later. A server must change its data',
    );
  });

  test('a replica may lag behind, and is empty after a restart', () => {
    const run = new HandWrittenKvRun().apply({ operation: put('v1.') });
    run.apply({ operation: put('v2.') }, ['n1']);
    run.peek('n1', 'v2.').peek('n2', 'v1.').crash('n3').start('n3').peek('n3', null);
    run.probe('n3', 'restore', { lastIncludedIndex: 2, data: {} }).peek('n3', 'v2.');
    expect(run.brokenRules).toEqual([]);
  });

  test('ignores entries applied between a peek and its return event', () => {
    const run = new HandWrittenKvRun().apply({ operation: put('v1.') });
    const event = { node: 'n1', life: 1, call: 10_000, method: 'peek' };
    run.emit({ type: 'invoke', ...event, args: ['x'] });
    run.apply({ operation: put('v2.') });
    run.emit({ type: 'return', ...event, value: 'v1.' });
    run.peek('n2', 'v2.');
    expect(run.brokenRules).toEqual([]);
  });
});
