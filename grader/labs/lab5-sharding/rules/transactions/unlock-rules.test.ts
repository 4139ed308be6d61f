import { describe, expect, test } from 'vitest';
import { get, HandWrittenShardRun } from '../hand-written-run.ts';

const operations = [get('a')];

class LockingRun extends HandWrittenShardRun {
  constructor() {
    super({ transactions: true });
    this.writeFirst().wait(1);
  }

  prepare(client, id, reply = { status: 'prepared', answers: [null] }) {
    const request = this.send(client, 'g1', 'PrepareTransaction', { id, shard: 0, operations });
    this.deliver(this.reply(this.deliver(request), reply));
    return this;
  }

  tell(id) {
    this.send('c1', 'g1', 'DecideTransaction', { id, shard: 0, commit: true });
    return this;
  }

  /** Runs a read-only transaction for c1, whose requests `body` sends. */
  read(body) {
    const call = this.transact('c1', ...operations);
    body(this);
    return this.answer(call, null);
  }

  get isReported() {
    return this.wait(7000).brokenRules.includes('tx/unlocks-its-keys');
  }
}

describe('tx/unlocks-its-keys', () => {
  test.each([
    [5000, false],
    [6100, true],
  ])('a decision that is sent %d ms after the return: reported is %s', (delay, isReported) => {
    const run = new LockingRun().read((one) => one.prepare('c1', 't1'));
    expect(run.wait(delay).tell('t1').isReported).toBe(isReported);
  });

  test('a slow transaction must send its decision too', () => {
    const run = new LockingRun().read((one) => one.prepare('c1', 't1').wait(5000));
    expect(run.isReported).toBe(true);
  });

  test('an attempt that was given up needs a decision only where it locked keys', () => {
    const retryAfter = (reply) =>
      new LockingRun().read((one) => one.prepare('c1', 't1', reply).prepare('c1', 't2').tell('t2'));
    expect(retryAfter({ status: 'prepared', answers: [null] }).isReported).toBe(true);
    expect(retryAfter({ status: 'locked', by: 't0' }).isReported).toBe(false);
  });

  test.each([
    [11_000, false],
    [12_100, true],
  ])('a lock that is still there after %d ms: reported is %s', (delay, isReported) => {
    const run = new LockingRun().read((one) => one.prepare('c1', 't1').tell('t1'));
    run.wait(delay).prepare('c2', 't2', { status: 'locked', by: 't1' });
    expect(run.isReported).toBe(isReported);
  });
});
