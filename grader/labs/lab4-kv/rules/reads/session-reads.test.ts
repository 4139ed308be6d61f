import { describe, expect, test } from 'vitest';
import type { CallOptions, Operation, Value } from '../../../../../labs/lab4-kv/types.ts';
import { append, get, HandWrittenKvRun, ok, put, UNKNOWN } from '../hand-written-run.ts';

const SESSION: CallOptions = { read: 'session' };

class SessionRun extends HandWrittenKvRun {
  #number = 0;

  /** Emits a successful write by the client's clerk 0. */
  write(client: string, operation: Operation, answer: Value): this {
    return this.complete(client, operation, answer, `${client} ${++this.#number}`);
  }

  /** Emits a read that n3 answers from its local state. */
  readCopy(client: string, answer: Value, options = SESSION, clerk = 0): this {
    const call = this.call(client, get(), options, clerk);
    return this.exchange(this.request(client, 'n3', get()), ok(answer)).end(call, ok(answer));
  }
}

describe('own-writes', () => {
  test.each([null, 'v1.'])("reports a session read of %s after its clerk's write", (old) => {
    const run = new SessionRun().write('c2', put('v1.'), null).write('c1', append('v2.'), 'v1.');
    run.readCopy('c1', old);
    expect(run.brokenRules).toEqual(['own-writes']);
    expect(run.violations[0]).toMatchObject({ node: 'c1' });
    expect(run.violations[0]?.text).toContain('had already written the newer value v1.v2');
  });

  test('reports a session read that returns older data than the previous one', () => {
    const run = new SessionRun().write('c2', put('v1.'), null).write('c2', put('v2.'), 'v1.');
    run.readCopy('c1', 'v2.').readCopy('c1', 'v1.');
    expect(run.brokenRules).toEqual(['own-writes']);
    expect(run.violations[0]?.text).toContain('had already read the newer value v2');
  });

  test('a session read may miss writes by other clerks, even on the same client', () => {
    const run = new SessionRun().write('c1', put('v1.'), null).write('c2', put('v2.'), 'v1.');
    run.readCopy('c1', 'v1.').readCopy('c1', 'v2.').readCopy('c1', null, SESSION, 1);
    expect(run.brokenRules).toEqual([]);
  });

  test('the guarantee does not carry over a client restart', () => {
    const run = new SessionRun().write('c1', put('v1.'), null).crash('c1').wait(10).start('c1');
    expect(run.readCopy('c1', null).brokenRules).toEqual([]);
  });

  test('a value that may have been written again is not considered stale', () => {
    const run = new SessionRun().write('c1', put('v1.'), null).write('c2', put(null), 'v1.');
    expect(run.readCopy('c1', null).brokenRules).toEqual([]);
    const copied = new SessionRun().write('c2', put('v1.'), null).write('c1', put('v2.'), 'v1.');
    copied.apply({ operation: put('v1.') });
    expect(copied.readCopy('c1', 'v1.').brokenRules).toEqual([]);
  });

  test('ordinary reads must still be linearizable', () => {
    const run = new SessionRun().write('c1', put('v1.'), null).readCopy('c1', null, {});
    expect(run.brokenRules).toEqual(['fresh-answers']);
  });
});

describe('answers-session-reads', () => {
  /** c1 writes v1, then makes a session read that reaches only n3 and times out. */
  const readUntilTimeout = (patience: number, applied: readonly string[]): readonly string[] => {
    const run = new SessionRun();
    const write = run.call('c1', put('v1.'));
    const arrived = run.deliver(run.request('c1', 'n1', put('v1.'), 'a 1'));
    run.apply({ operation: put('v1.') }, applied);
    run.deliver(run.reply(arrived, ok(null)));
    run.end(write, ok(null));
    const read = run.call('c1', get(), { ...SESSION, within: patience });
    run.deliver(run.request('c1', 'n3', get()));
    return run.wait(patience).end(read, UNKNOWN).brokenRules;
  };

  test('reports a server that is up to date with the clerk but does not answer', () => {
    expect(readUntilTimeout(300, ['n1', 'n2', 'n3'])).toEqual(['answers-session-reads']);
  });

  test('excuses a server that is behind, or that had too little time', () => {
    expect(readUntilTimeout(300, ['n1', 'n2'])).toEqual([]);
    expect(readUntilTimeout(100, ['n1', 'n2', 'n3'])).toEqual([]);
  });
});
