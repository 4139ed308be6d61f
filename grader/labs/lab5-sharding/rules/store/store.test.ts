import { describe, expect, test } from 'vitest';
import { nameEvent } from '#harness';
import {
  append,
  createConfig,
  EXPIRED,
  get,
  HandWrittenShardRun,
  OK,
  ok,
  put,
  UNKNOWN,
} from '../hand-written-run.ts';
import { toSession } from '../../../lab4-kv/rules/hand-written-run.ts';

/** Emits all the events of a successful clerk call to a single-server group. */
function complete(
  run: HandWrittenShardRun,
  client: string,
  group: string,
  operation: ReturnType<typeof get>,
  answer: string | null,
  session: string,
): HandWrittenShardRun {
  const call = run.call(client, operation);
  const arrived = run.deliver(run.request(client, group, operation, session));
  run.apply({ operation, session: toSession(session) }, [group]);
  run.deliver(run.reply(arrived, ok(answer)));
  return run.end(call, ok(answer));
}

describe("Lab 4's rules across several groups", () => {
  const start = (): HandWrittenShardRun => new HandWrittenShardRun().writeFirst();

  test('the groups must behave like a single store', () => {
    const run = complete(start(), 'c1', 'g1', append('v1.', 'a'), null, 'x 1');
    complete(run.wait(1), 'c2', 'g2', append('v2.', 'a'), null, 'y 1');
    expect(run.brokenRules).toEqual(['no-lost-update']);
    expect(run.violations[0]?.proof.map(({ text }) => text)).toEqual([
      expect.stringMatching(/via g1: .*v1/),
      expect.stringMatching(/^replies ok to append a v2/),
      expect.stringMatching(/via g2: .*v2/),
    ]);
  });

  test('a lost write is blamed on an install that dropped the state', () => {
    const run = new HandWrittenShardRun().installFirst();
    complete(run, 'c1', 'g1', append('v1.', 'a'), null, 'x 1');
    run.write(createConfig(2, '21122233')).takeStep('g1', 'FreezeShard', 0, 2);
    run.answerStep(run.sendInstall('g2', 0, 2, null));
    complete(run, 'c2', 'g2', get('a'), null, 'y 1');
    expect(run.violations.at(-1)).toMatchObject({
      rule: 'fresh-answers',
      node: 'k1',
      text: expect.stringContaining('k1 told g2 to install shard 0 as an empty shard'),
    });
  });

  test('lost data is blamed on a group that handed over the shard before its install', () => {
    const run = complete(start(), 'c1', 'g1', append('v1.', 'a'), null, 'x 1');
    run.write(createConfig(2, '21122233')).write(createConfig(3, '31122233'));
    run.answerStep(run.sendStep('g1', 'FreezeShard', 0, 2, 'g2'), { ...OK, state: {} });
    complete(run.moveShard(0, 3, 'g2', 'g3'), 'c2', 'g3', get('a'), null, 'y 1');
    expect(run.violations).toMatchObject([{ rule: 'fresh-answers', node: 'g2' }]);
  });

  test("the proof lists the shard's migration steps between two inconsistent results", () => {
    const run = complete(start(), 'c1', 'g1', append('v1.', 'a'), null, 'x 1');
    run.write(createConfig(2, '21122233')).moveShard(0, 2, 'g1', 'g2');
    complete(run, 'c2', 'g2', append('v2.', 'a'), null, 'y 1');
    const found = run.violations.find(({ rule }) => rule === 'no-lost-update');
    const steps = found?.proof.flatMap(({ text }) => /\w+Shard .*/.exec(text) ?? []);
    expect(steps).toEqual([
      'FreezeShard 0 for 2 from k1',
      'InstallShard 0 for 2 from k1',
      'DeleteShard 0 for 2 from k1',
    ]);
  });

  test("a proof cites a group's own log entry, not the renumbered copy", () => {
    const run = start();
    const operation = append('v1.', 'd');
    run.call('c1', operation);
    const arrived = run.deliver(run.request('c1', 'g2', operation, 'x 1'));
    run.reply(arrived, { status: 'not-leader' });
    const data = { index: 1, command: { operation, session: toSession('x 1') } };
    const applied = { type: 'probe', at: 0, node: 'g2', life: 1, name: 'apply', data } as const;
    const [violation] = run.emit(applied).violations;
    expect(violation?.rule).toBe('refusal-is-final');
    expect(violation?.proof.map(({ event }) => event)).toContain(nameEvent(applied));
  });

  test('the proof cites the session-expired reply after which a clerk retried its call', () => {
    const run = start();
    const operation = append('v1.', 'a');
    const call = run.call('c1', operation);
    run.exchange(run.request('c1', 'g1', operation, 'x 1'), EXPIRED);
    complete(run, 'c2', 'g1', put('v2.', 'a'), 'v1.', 'y 1');
    complete(run, 'c2', 'g1', put('v3.', 'a'), 'v2.', 'y 2');
    run.exchange(run.request('c1', 'g1', operation, 'z 1'), ok('v3.')).end(call, ok('v3.'));
    const violation = run.violations.find(({ rule }) => rule === 'exactly-once');
    const texts = violation?.proof.map(({ text }) => text);
    expect(texts).toContain('receives session-expired for append a v1');
  });

  test('client IDs must be unique within a shard, but not across shards', () => {
    const run = complete(start(), 'c1', 'g1', put('v1.', 'a'), null, 'x 1');
    complete(run, 'c2', 'g1', put('v2.', 'b'), null, 'x 1');
    expect(run.brokenRules).toEqual([]);
    complete(run, 'c2', 'g1', put('v3.', 'i'), null, 'x 1');
    expect(run.brokenRules).toEqual(['one-number-per-call']);
    expect(run.violations[0]?.text).toContain('as client x of shard 0, sequence number 1');
  });

  test('replicas in different groups may differ at the same index', () => {
    const run = start();
    run.probe('g1', 'apply', { index: 1, command: 'x' }).peek('g1', 'v1.', 'a');
    run.probe('g2', 'apply', { index: 1, command: 'x' }).peek('g2', null, 'a');
    expect(run.brokenRules).toEqual([]);
    run.peek('g1', 'v2.', 'a');
    expect(run.brokenRules).toEqual(['replicas-agree']);
  });

  test('the new owner may answer a retry from a migrated session', () => {
    const run = start();
    const operation = append('v1.', 'a');
    const call = run.call('c1', operation);
    run.exchange(run.request('c1', 'g1', operation, 'x 1'), UNKNOWN);
    run.apply({ operation, session: toSession('x 1') }, ['g1']);
    run.exchange(run.request('c1', 'g2', operation, 'x 1'), ok(null)).end(call, ok(null));
    expect(run.brokenRules).toEqual([]);
  });

  test('ignores requests to the directory', () => {
    const run = start();
    const change = put('{}', 'config/9');
    for (const from of ['k1', 'k2']) run.exchange(run.request(from, 's1', change, 'x 1'), ok(null));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('wire-format', () => {
  const start = (): HandWrittenShardRun => new HandWrittenShardRun().writeFirst();
  const step = { shard: 0, num: 1 };

  test('reports a request with a missing or invalid shard, num or state', () => {
    for (const [method, args] of [
      ['FreezeShard', { num: 1 }],
      ['FreezeShard', { shard: 8, num: 1 }],
      ['DeleteShard', { shard: 0, num: 0 }],
      ['InstallShard', step],
      ['RegisterClient', { shard: 'a' }],
    ] as const) {
      const run = start();
      run.send('k1', 'g1', method, args);
      expect(run.brokenRules[0], method).toBe('wire-format');
    }
  });

  test('a reply without a status, or without the state, is reported', () => {
    for (const reply of [{}, OK, { status: 'wrong-group' }]) {
      const run = start();
      run.reply(run.deliver(run.send('k1', 'g1', 'FreezeShard', step)), reply);
      expect(run.brokenRules).toContain('wire-format');
    }
  });

  test('allows extra fields and wrong-group replies', () => {
    const run = start();
    run.send('k1', 'g1', 'InstallShard', { ...step, state: null, from: 'k1' });
    run.exchange(run.request('c1', 'g2', get('a')), { status: 'wrong-group' });
    run.exchange(run.send('c1', 'g2', 'RegisterClient', { shard: 0 }), { status: 'wrong-group' });
    expect(run.brokenRules).toEqual([]);
  });
});
