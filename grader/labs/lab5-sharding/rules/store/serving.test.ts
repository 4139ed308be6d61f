import { describe, expect, test } from 'vitest';
import {
  append,
  createConfig,
  get,
  HandWrittenShardRun,
  ok,
  put,
  WRONG_GROUP,
} from '../hand-written-run.ts';

/** Group g1 has installed shard 0. */
const startServing = (): HandWrittenShardRun =>
  new HandWrittenShardRun().writeFirst().takeStep('g1', 'InstallShard', 0, 1);

describe('serves-its-shards', () => {
  const refuse = (run: HandWrittenShardRun): readonly string[] =>
    run.exchange(run.request('c1', 'g1', get('a')), WRONG_GROUP).brokenRules;

  test('reports a group that rejects a request for a shard that it has installed', () => {
    const run = startServing();
    expect(refuse(run)).toEqual(['serves-its-shards']);
    expect(run.violations[0]).toMatchObject({ node: 'g1' });
  });

  test('a group may reject requests once a freeze is sent or the shard is reassigned', () => {
    const frozen = startServing().write(createConfig(2, '21122233'));
    frozen.send('k1', 'g1', 'FreezeShard', { shard: 0, num: 2 });
    expect(refuse(frozen)).toEqual([]);
    expect(refuse(startServing().write(createConfig(2, '21122233')))).toEqual([]);
  });

  test('a request that arrived before the install may be rejected after it', () => {
    const run = new HandWrittenShardRun().writeFirst();
    const early = run.deliver(run.request('c1', 'g1', get('a')));
    run.takeStep('g1', 'InstallShard', 0, 1).reply(early, WRONG_GROUP);
    expect(run.brokenRules).toEqual([]);
  });

  test('confirming a stale install does not oblige a group to serve the shard', () => {
    const run = startServing().write(createConfig(2, '21122233')).moveShard(0, 2, 'g1', 'g2');
    expect(refuse(run.takeStep('g1', 'InstallShard', 0, 1))).toEqual([]);
  });
});

describe('refused-is-final', () => {
  /** g1 rejects a write and then installs the shard. A later read returns `found`. */
  function findAfterRefusal(copies: number, found: string | null): readonly string[] {
    const run = new HandWrittenShardRun().writeFirst();
    const call = run.ask('c1', 'g1', append('v1.', 'a'));
    const request = run.request('c1', 'g1', append('v1.', 'a'));
    run.exchange(request, WRONG_GROUP).end(call, WRONG_GROUP as never);
    for (let i = 1; i < copies; i++) run.deliverCopy(request);
    run.takeStep('g1', 'InstallShard', 0, 1).apply({ operation: append('v1.', 'a') }, ['g1']);
    const read = run.ask('c2', 'g1', get('a'));
    return run.exchange(run.request('c2', 'g1', get('a')), ok(found)).end(read, ok(found))
      .brokenRules;
  }

  test('reports a rejected write whose value is read later', () => {
    expect(findAfterRefusal(1, 'v1.')).toEqual(['refused-is-final']);
  });

  test('a rejected write may be in the log if it has no effect', () => {
    expect(findAfterRefusal(1, null)).toEqual([]);
  });

  test('a duplicate of a rejected write may be executed', () => {
    expect(findAfterRefusal(2, 'v1.')).toEqual([]);
  });
});

describe('keeps-sessions', () => {
  /** Registers this many clients, then replies session-expired to the first one's first call. */
  function expireAfter(registrations: number, proposalDelays = [0]): readonly string[] {
    const run = startServing();
    for (let i = 1; i <= registrations; i++) {
      const register = run.deliver(run.send('c1', 'g1', 'RegisterClient', { shard: 0 }));
      for (const ms of proposalDelays)
        run.wait(ms).probe('g1', 'proposed', { command: i, n: i, where: { index: i, term: 1 } });
      run.reply(register, { status: 'ok', clientId: `a${i}` });
    }
    const request = run.request('c1', 'g1', get('a'), 'a1 1');
    return run.exchange(request, { status: 'session-expired' }).brokenRules;
  }

  test('a shard may evict one of 21 sessions, but not one of 20', () => {
    expect(expireAfter(20)).toEqual(['keeps-sessions', 'keeps-recent-sessions']);
    expect(expireAfter(21)).toEqual([]);
  });

  test.each([0, 1, 100])('a registration retried after %i ms may open another session', (ms) => {
    expect(expireAfter(11, [0, ms])).toEqual([]);
    expect(expireAfter(10, [0, ms])).toEqual(['keeps-sessions', 'keeps-recent-sessions']);
  });

  test('a client ID that was never assigned may get session-expired', () => {
    expect(expireAfter(0)).toEqual([]);
  });
});

describe('gives-name-once', () => {
  /** Has g1 and g2 each register a client, with the given shards and client IDs. */
  function register(shards: readonly [number, number], names: readonly [string, string]) {
    const run = startServing();
    for (const i of [0, 1] as const) {
      const request = run.deliver(
        run.send('c1', `g${i + 1}`, 'RegisterClient', { shard: shards[i] }),
      );
      run.reply(request, { status: 'ok', clientId: names[i] });
    }
    return run.brokenRules;
  }

  test('reports two clients of one shard that get the same ID', () => {
    expect(register([0, 0], ['7', '7'])).toEqual(['gives-name-once']);
    expect(register([0, 0], ['7', '8'])).toEqual([]);
  });

  test('clients of different shards may have the same ID', () => {
    expect(register([0, 3], ['7', '7'])).toEqual([]);
  });
});

describe('keeps-nothing', () => {
  const saveAfterDelete = (run: HandWrittenShardRun, data: object, index = 9): readonly string[] =>
    run.save('g1', { snapshot: { lastIncludedIndex: index, lastIncludedTerm: 1, data } as never })
      .brokenRules;

  /** Writes v1 to shard 0, then moves the shard to g2. */
  function moveAway(): HandWrittenShardRun {
    const run = startServing();
    run.call('c1', put('v1.', 'a'));
    return run.write(createConfig(2, '21122233')).moveShard(0, 2, 'g1', 'g2');
  }

  test('a value of a deleted shard in a snapshot is reported', () => {
    const run = moveAway();
    expect(saveAfterDelete(run, { old: { a: 'v1.' } })).toEqual(['keeps-nothing']);
    expect(run.violations[0]).toMatchObject({ node: 'g1' });
  });

  test('reports an old copy that remains 2 seconds after the install', () => {
    const run = startServing();
    run.call('c1', put('v1.', 'a'));
    run.write(createConfig(2, '21122233')).takeStep('g1', 'FreezeShard', 0, 2);
    run.takeStep('g2', 'InstallShard', 0, 2);
    expect(saveAfterDelete(run.wait(1900), { a: 'v1.' })).toEqual([]);
    expect(saveAfterDelete(run.wait(200), { a: 'v1.' })).toEqual([
      'keeps-nothing',
      'deletes-in-time',
    ]);
  });

  test('a group may keep configuration numbers, and results that clerks have received', () => {
    expect(saveAfterDelete(moveAway(), { 0: { num: 2, state: null } })).toEqual([]);
    const run = moveAway();
    run.end(run.call('c2', get('a')), ok('v1.'));
    expect(run.brokenRules.filter((id) => id === 'keeps-nothing')).toEqual([]);
    expect(saveAfterDelete(run, { sessions: [{ answer: 'v1.' }] })).not.toContain('keeps-nothing');
  });

  test('a snapshot from before the delete may still contain the shard', () => {
    const run = startServing();
    run.call('c1', put('v1.', 'a'));
    run.apply({ step: 'delete' }, ['g1']).write(createConfig(2, '21122233'));
    run.moveShard(0, 2, 'g1', 'g2');
    expect(saveAfterDelete(run, { a: 'v1.' }, 1)).toEqual([]);
  });

  test('a stale delete does not require a group to discard the shard', () => {
    const run = moveAway().write(createConfig(3, '11122233')).moveShard(0, 3, 'g2', 'g1');
    run.takeStep('g1', 'DeleteShard', 0, 2);
    expect(saveAfterDelete(run, { a: 'v1.' })).toEqual([]);
  });
});
