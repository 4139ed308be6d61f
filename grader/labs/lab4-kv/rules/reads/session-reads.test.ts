import { describe, expect, test } from 'vitest';
import type { CallOptions, Operation, Value } from '../../../../../labs/lab4-kv/types.ts';
import { append, get, HandWrittenKvRun, ok, put, UNKNOWN } from '../hand-written-run.ts';

const SESSION: CallOptions = { read: 'session' };

class SessionRun extends HandWrittenKvRun {
  #number = 0;

  /** A write that clerk 0 of a client makes, and that takes effect. */
  write(client: string, operation: Operation, answer: Value): this {
    return this.complete(client, operation, answer, `${client} ${++this.#number}`);
  }

  /** A read that n3 answers from its copy. */
  readCopy(client: string, answer: Value, options = SESSION, clerk = 0): this {
    const call = this.call(client, get(), options, clerk);
    return this.exchange(this.request(client, 'n3', get()), ok(answer)).end(call, ok(answer));
  }
}

describe('own-writes', () => {
  test.each([null, 'v1.'])('a session read that misses a write of its clerk: %s', (old) => {
    const run = new SessionRun().write('c2', put('v1.'), null).write('c1', append('v2.'), 'v1.');
    run.readCopy('c1', old);
    expect(run.brokenRules).toEqual(['own-writes']);
    expect(run.violations[0]).toMatchObject({ node: 'c1' });
    expect(run.violations[0]?.text).toContain('had already written the newer value v1.v2');
  });

  test('a session read that is older than one before it is reported', () => {
    const run = new SessionRun().write('c2', put('v1.'), null).write('c2', put('v2.'), 'v1.');
    run.readCopy('c1', 'v2.').readCopy('c1', 'v1.');
    expect(run.brokenRules).toEqual(['own-writes']);
    expect(run.violations[0]?.text).toContain('had already read the newer value v2');
  });

  test('it may miss what others have written, also another clerk of its client', () => {
    const run = new SessionRun().write('c1', put('v1.'), null).write('c2', put('v2.'), 'v1.');
    run.readCopy('c1', 'v1.').readCopy('c1', 'v2.').readCopy('c1', null, SESSION, 1);
    expect(run.brokenRules).toEqual([]);
  });

  test('a clerk of the next life knows nothing of the one before', () => {
    const run = new SessionRun().write('c1', put('v1.'), null).crash('c1').wait(10).start('c1');
    expect(run.readCopy('c1', null).brokenRules).toEqual([]);
  });

  test('a value that may have come back is not older', () => {
    const run = new SessionRun().write('c1', put('v1.'), null).write('c2', put(null), 'v1.');
    expect(run.readCopy('c1', null).brokenRules).toEqual([]);
    const copied = new SessionRun().write('c2', put('v1.'), null).write('c1', put('v2.'), 'v1.');
    copied.apply({ operation: put('v1.') });
    expect(copied.readCopy('c1', 'v1.').brokenRules).toEqual([]);
  });

  test('other reads have to show everything', () => {
    const run = new SessionRun().write('c1', put('v1.'), null).readCopy('c1', null, {});
    expect(run.brokenRules).toEqual(['fresh-answers']);
  });
});

describe('answers-session-reads', () => {
  /** c1 has written v1, and reads where n3 alone receives it. */
  const readInVain = (patience: number, applied: readonly string[]): readonly string[] => {
    const run = new SessionRun();
    const write = run.call('c1', put('v1.'));
    const came = run.deliver(run.request('c1', 'n1', put('v1.'), 'a 1'));
    run.apply({ operation: put('v1.') }, applied);
    run.deliver(run.reply(came, ok(null)));
    run.end(write, ok(null));
    const read = run.call('c1', get(), { ...SESSION, within: patience });
    run.deliver(run.request('c1', 'n3', get()));
    return run.wait(patience).end(read, UNKNOWN).brokenRules;
  };

  test('a server that has all that a clerk has seen, and does not answer, is reported', () => {
    expect(readInVain(300, ['n1', 'n2', 'n3'])).toEqual(['answers-session-reads']);
  });

  test('one that lacks something may not answer, and nobody answers in no time', () => {
    expect(readInVain(300, ['n1', 'n2'])).toEqual([]);
    expect(readInVain(100, ['n1', 'n2', 'n3'])).toEqual([]);
  });
});
