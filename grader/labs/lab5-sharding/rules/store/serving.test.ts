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

  test('a group that refuses a shard that it has installed is reported', () => {
    const run = startServing();
    expect(refuse(run)).toEqual(['serves-its-shards']);
    expect(run.violations[0]).toMatchObject({ node: 'g1' });
  });

  test('it may refuse from when a freeze is on its way, or the map gives the shard away', () => {
    const frozen = startServing().write(createConfig(2, '21122233'));
    frozen.send('k1', 'g1', 'FreezeShard', { shard: 0, num: 2 });
    expect(refuse(frozen)).toEqual([]);
    expect(refuse(startServing().write(createConfig(2, '21122233')))).toEqual([]);
  });

  test('a request that came before the shard may be refused after it', () => {
    const run = new HandWrittenShardRun().writeFirst();
    const early = run.deliver(run.request('c1', 'g1', get('a')));
    run.takeStep('g1', 'InstallShard', 0, 1).reply(early, WRONG_GROUP);
    expect(run.brokenRules).toEqual([]);
  });

  test('an old install is answered with ok, and installs nothing', () => {
    const run = startServing().write(createConfig(2, '21122233')).moveShard(0, 2, 'g1', 'g2');
    expect(refuse(run.takeStep('g1', 'InstallShard', 0, 1))).toEqual([]);
  });
});

describe('refused-is-final', () => {
  /** A client is refused, and then the shard comes, and somebody reads it. */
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

  test('a write that was refused, and is found later, is reported', () => {
    expect(findAfterRefusal(1, 'v1.')).toEqual(['refused-is-final']);
  });

  test('it stands in the log, and has no effect', () => {
    expect(findAfterRefusal(1, null)).toEqual([]);
  });

  test('another copy of it may be executed', () => {
    expect(findAfterRefusal(2, 'v1.')).toEqual([]);
  });
});

describe('keeps-sessions', () => {
  /** A client registers, and is told at its first call that its session is forgotten. */
  function expireAfter(registrations: number): readonly string[] {
    const run = startServing();
    for (let i = 1; i <= registrations; i++) {
      const register = run.deliver(run.send('c1', 'g1', 'RegisterClient', { shard: 0 }));
      run.reply(register, { status: 'ok', clientId: `a${i}` });
    }
    const request = run.request('c1', 'g1', get('a'), 'a1 1');
    return run.exchange(request, { status: 'session-expired' }).brokenRules;
  }

  test('a session that is forgotten among 20 is reported, and not among 21', () => {
    expect(expireAfter(20)).toEqual(['keeps-sessions', 'keeps-recent-sessions']);
    expect(expireAfter(21)).toEqual([]);
  });

  test('a name that no group has given may be unknown', () => {
    expect(expireAfter(0)).toEqual([]);
  });
});

describe('gives-name-once', () => {
  /** Two groups register a client, each with a shard, and give these names. */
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

  test('a name that a second client of the shard gets is reported', () => {
    expect(register([0, 0], ['7', '7'])).toEqual(['gives-name-once']);
    expect(register([0, 0], ['7', '8'])).toEqual([]);
  });

  test('clients of two shards may have one name', () => {
    expect(register([0, 3], ['7', '7'])).toEqual([]);
  });
});

describe('keeps-nothing', () => {
  const saveAfterDelete = (run: HandWrittenShardRun, data: object, index = 9): readonly string[] =>
    run.save('g1', { snapshot: { lastIncludedIndex: index, lastIncludedTerm: 1, data } as never })
      .brokenRules;

  /** Shard 0 holds v1., and goes to g2. */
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

  test('a shard that nobody has deleted is reported 2 seconds after it has arrived', () => {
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

  test('numbers may stay, and so may the answers that clerks were given', () => {
    expect(saveAfterDelete(moveAway(), { 0: { num: 2, state: null } })).toEqual([]);
    const run = moveAway();
    run.end(run.call('c2', get('a')), ok('v1.'));
    expect(run.brokenRules.filter((id) => id === 'keeps-nothing')).toEqual([]);
    expect(saveAfterDelete(run, { sessions: [{ answer: 'v1.' }] })).not.toContain('keeps-nothing');
  });

  test('a snapshot of the time before the delete may still hold it', () => {
    const run = startServing();
    run.call('c1', put('v1.', 'a'));
    run.apply({ step: 'delete' }, ['g1']).write(createConfig(2, '21122233'));
    run.moveShard(0, 2, 'g1', 'g2');
    expect(saveAfterDelete(run, { a: 'v1.' }, 1)).toEqual([]);
  });

  test('an old delete is ignored, and the shard stays', () => {
    const run = moveAway().write(createConfig(3, '11122233')).moveShard(0, 3, 'g2', 'g1');
    run.takeStep('g1', 'DeleteShard', 0, 2);
    expect(saveAfterDelete(run, { a: 'v1.' })).toEqual([]);
  });
});
