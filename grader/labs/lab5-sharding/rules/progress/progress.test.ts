import { describe, expect, test } from 'vitest';
import {
  createConfig,
  EXPIRED,
  get,
  HandWrittenShardRun,
  ok,
  put,
  UNKNOWN,
} from '../hand-written-run.ts';

const startAll = (): HandWrittenShardRun => new HandWrittenShardRun().installFirst();
const crashOf = (node: string, phase: 'begin' | 'end') =>
  ({ type: 'fault', id: 'f1', kind: 'crash', text: '', phase, nodes: [node] }) as const;

describe('calls-succeed', () => {
  test('reports a call that is still pending after 6 seconds without faults', () => {
    const run = startAll();
    run.call('c1', get('a'));
    expect(run.at(5999).brokenRules).toEqual([]);
    expect(run.at(6001).brokenRules).toEqual(['calls-succeed']);
  });

  test('has no limit for calls that overlap on one clerk, as they can in a shrunk run', () => {
    const run = startAll();
    run.call('c1', get('a'));
    run.transact('c1', get('b'));
    expect(run.at(7000).brokenRules).toEqual([]);
    run.call('c2', get('a'));
    expect(run.at(13_100).brokenRules).toContain('calls-succeed');
  });

  test('a call may take longer while a group is down, or after a message is lost', () => {
    const down = startAll().crash('g1');
    down.call('c1', get('a'));
    expect(down.at(9000).brokenRules).toEqual([]);
    const lossy = startAll();
    lossy.call('c1', get('a'));
    lossy.at(3000).emit({ type: 'drop', id: 1, from: 'c1', to: 'g1', why: 'loss' });
    expect(lossy.at(8999).brokenRules).toEqual([]);
    expect(lossy.at(9100).brokenRules).toEqual(['calls-succeed']);
  });

  test('a crashed controller suspends the limit only until another one gets a change', () => {
    const run = startAll().emit(crashOf('k1', 'begin')).crash('k1');
    run.call('c1', get('a'));
    expect(run.at(7000).brokenRules).toEqual([]);
    run.change('k2', { move: 0, to: 'g2' });
    expect(run.at(13_100).brokenRules).toContain('calls-succeed');
  });
});

describe('changes-succeed, shards-arrive', () => {
  /** g3 leaves, hands over these shards, and is shut down. The next change then never returns. */
  const switchOff = (...shards: readonly number[]): readonly string[] => {
    const run = startAll().write(createConfig(2, '11122212', ['g1', 'g2']));
    for (const shard of shards) run.moveShard(shard, 2, 'g3', shard === 6 ? 'g1' : 'g2');
    run.emit(crashOf('g3', 'begin')).crash('g3').change('k1', { move: 0, to: 'g2' });
    return run.at(9000).brokenRules;
  };

  test('shutting down a group that has left suspends the limit only if it still has shards', () => {
    expect(switchOff(6, 7)).toEqual(['changes-succeed']);
    expect(switchOff(6)).toEqual([]);
  });

  test('a change that takes longer than 6 seconds is reported', () => {
    const run = startAll();
    const change = run.change('k1', { move: 0, to: 'g2' });
    run.write(createConfig(2, '21122233')).moveShard(0, 2, 'g1', 'g2');
    expect(run.at(6100).brokenRules).toEqual(['changes-succeed']);
    run.endChange(change, 2);
  });

  test('a shard that has not arrived after 6 seconds is reported', () => {
    const run = startAll();
    run.endChange(run.change('k1', { move: 0, to: 'g1' }), 1);
    run.write(createConfig(2, '21122233')).takeStep('g1', 'FreezeShard', 0, 2);
    expect(run.at(6100).brokenRules).toEqual(['shards-arrive']);
    expect(run.violations[0]?.text).toContain('moves shard 0 from g1 to g2');
  });

  test('a later configuration does not excuse a shard that has not arrived', () => {
    const write = (shards: string) => {
      const run = startAll();
      run.endChange(run.change('k1', { move: 0, to: 'g1' }), 1);
      run.write(createConfig(2, '21122233')).write(createConfig(3, shards));
      return run.moveShard(1, 3, 'g1', 'g3');
    };
    expect(write('23122233').at(6100).brokenRules).toEqual(['shards-arrive']);
    const late = write('23122233').moveShard(0, 2, 'g1', 'g2');
    expect(late.at(6100).brokenRules).toEqual([]);
  });

  test('a change may return as soon as it is written, before old copies are deleted', () => {
    const run = startAll();
    const change = run.change('k1', { move: 0, to: 'g2' });
    run.write(createConfig(2, '21122233')).endChange(change, 2);
    run.takeStep('g1', 'FreezeShard', 0, 2).takeStep('g2', 'InstallShard', 0, 2);
    // Only the scenario that tests deletes checks this rule.
    expect(run.at(9000).brokenRules).toEqual(['deletes-in-time']);
  });
});

describe('serves-meanwhile', () => {
  const fail = (run: HandWrittenShardRun, key: string, within = 1000): readonly string[] => {
    const call = run.wait(10).call('c1', put('v1.', key), { within });
    return run.wait(within).end(call, UNKNOWN).brokenRules;
  };
  const reach = (run: HandWrittenShardRun, key: string, owner = 'g1'): HandWrittenShardRun => {
    const call = run.wait(10).call('c1', get(key));
    return run.exchange(run.request('c1', owner, get(key), 'x 1'), ok(null)).end(call, ok(null));
  };
  /** Moves shard 0 from g1 to g2. */
  const move = (run: HandWrittenShardRun): HandWrittenShardRun => {
    run.wait(10).write(createConfig(2, '21122233')).takeStep('g1', 'FreezeShard', 0, 2);
    run.answerStep(run.sendInstall('g2', 0, 2, {}));
    return run;
  };

  test('a call may need the directory only until its clerk has reached the owner', () => {
    expect(fail(startAll().crash('s1'), 'a')).toEqual([]);
    expect(fail(reach(startAll(), 'b').crash('s1'), 'a')).toEqual([]);
    expect(fail(move(reach(startAll(), 'a')).crash('s1'), 'a')).toEqual([]);
    expect(fail(reach(startAll(), 'a').crash('s1'), 'a')).toEqual(['serves-meanwhile']);
  });

  test('a clerk with a stale map has 30 seconds if the old owner is down', () => {
    expect(fail(move(startAll()), 'a')).toEqual(['serves-meanwhile']);
    expect(fail(move(startAll()).crash('g1'), 'a', 29_000)).toEqual([]);
    expect(fail(move(startAll()).crash('g1'), 'a', 30_000)).toEqual(['serves-meanwhile']);
    expect(fail(reach(move(startAll()), 'a', 'g2').crash('g1'), 'a')).toEqual(['serves-meanwhile']);
  });

  test('other shards must stay available during a migration', () => {
    const run = startAll().write(createConfig(2, '21122233')).takeStep('g1', 'FreezeShard', 0, 2);
    expect(fail(run, 'b')).toEqual(['serves-meanwhile']);
  });

  test.each([
    [null, 'k1', /k1 told g2 to install shard 0 as an empty shard/],
    [{}, 'g2', /moved from g1.*lost in the freeze or the install, or did the clerk/],
  ])('an expired session after an install of %j points to %s', (state, node, text) => {
    const run = startAll().write(createConfig(2, '21122233')).takeStep('g1', 'FreezeShard', 0, 2);
    run.answerStep(run.sendInstall('g2', 0, 2, state));
    const call = run.wait(10).call('c1', put('v1.', 'a'));
    run.exchange(run.request('c1', 'g2', put('v1.', 'a'), 'x 2'), EXPIRED).end(call, UNKNOWN);
    const violation = run.violations.find(({ rule }) => rule === 'serves-meanwhile');
    expect(violation).toMatchObject({ node, text: expect.stringMatching(text) });
  });

  test('a shard may be unavailable while it moves, or while its group is down', () => {
    const run = startAll().write(createConfig(2, '21122233')).takeStep('g1', 'FreezeShard', 0, 2);
    expect(fail(run, 'a')).toEqual([]);
    expect(fail(run.crash('g3'), 'h')).toEqual([]);
  });
});

describe('asks-seldom', () => {
  /** Has a clerk read the same configuration `times` times in one second. */
  const readMap = (times: number): readonly string[] => {
    const run = startAll();
    for (let i = 0; i < times; i++)
      run
        .wait(1000 / times)
        .exchange(run.request('c1', 's1', get('config/2'), `a ${i + 1}`), ok(null));
    return run.brokenRules;
  };

  test('reports a clerk that polls for one configuration too often', () => {
    expect(readMap(40)).toEqual(['asks-seldom']);
  });

  test('a clerk may ask every 50 ms', () => {
    expect(readMap(20)).toEqual([]);
  });

  test('a clerk may read many different configurations at once to catch up', () => {
    const run = startAll();
    for (let i = 2; i < 60; i++)
      run.exchange(run.request('c1', 's1', get(`config/${i}`), `a ${i}`), ok(null));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('the cause of a progress violation', () => {
  test('blames the stalled migration, not the client that is waiting for it', () => {
    const run = startAll();
    run.call('c1', get('a'));
    run.wait(100).write(createConfig(2, '21122233')).takeStep('g1', 'FreezeShard', 0, 2);
    run.write(createConfig(3, '31122233')).at(6050);
    expect(run.brokenRules[0]).toBe('shards-arrive');
    expect(run.violations[0]).toMatchObject({
      node: 'k1',
      text: expect.stringMatching(
        /^Configuration 2 moves .* No node has sent InstallShard/,
      ) as string,
    });
  });

  test('the proof of a stalled move cites its last request', () => {
    const run = startAll().write(createConfig(2, '21122233'));
    for (let i = 0; i < 2; i++) run.wait(100).send('k2', 'g1', 'FreezeShard', { shard: 0, num: 2 });
    expect(run.at(6050).violations[0]?.proof.at(-1)).toEqual({
      at: 200,
      node: 'k2',
      text: 'sends FreezeShard 0 for 2 to g1',
      event: expect.stringContaining('"send","k2",200') as string,
    });
  });

  const overlap = (repeats: number): readonly string[] => {
    const run = startAll();
    run.exchange(run.request('c1', 's1', get('config/3'), 'a 2'), ok(null));
    for (let i = 0; i < repeats; i++)
      run.wait(20).exchange(run.request('c1', 's1', get('config/2'), 'a 1'), UNKNOWN);
    return run.brokenRules;
  };

  test('overlapping calls on one clerk are reported only if they break another rule', () => {
    expect(overlap(40)[0]).toBe('one-call-at-a-time');
    expect(overlap(10)).toEqual([]);
  });
});
