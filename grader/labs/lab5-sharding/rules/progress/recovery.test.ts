import { describe, expect, test } from 'vitest';
import { minorityFaultId } from '../../../../kit/minority.ts';
import { createConfig, get, HandWrittenShardRun, UNKNOWN } from '../hand-written-run.ts';

const startAll = (): HandWrittenShardRun => new HandWrittenShardRun().installFirst();

describe('store-recovers', () => {
  function failReads(run: HandWrittenShardRun, server: string): readonly string[] {
    for (const at of [6100, 6200]) run.at(at).end(run.ask('c1', server, get('a')), UNKNOWN);
    return run.violations.filter(({ rule }) => rule === 'store-recovers').map(({ node }) => node);
  }

  test("blames only the shard's owner", () => {
    expect(failReads(startAll(), 'g1')).toEqual(['g1']);
    expect(failReads(startAll(), 'g2')).toEqual([]);
  });

  test('excuses a shard that is moving, or whose keys may be locked', () => {
    expect(failReads(startAll().write(createConfig(2, '21122233')), 'g1')).toEqual([]);
    const locked = startAll();
    locked.transact('c2', get('a'));
    expect(failReads(locked, 'g1')).toEqual([]);
  });
});

test('clerk-recovers also applies to transactions', () => {
  const run = startAll();
  const fail = () => run.wait(10).end(run.transact('c1', get('a')), UNKNOWN).brokenRules;
  expect([...fail(), ...fail()]).not.toContain('clerk-recovers');
  expect(fail()).toContain('clerk-recovers');
});

test('a change gets 30 seconds while a minority is isolated', () => {
  const fault = { id: minorityFaultId('g4a'), text: '', nodes: ['g4a'] };
  const run = startAll().emit({ type: 'fault', kind: 'isolate', phase: 'begin', ...fault });
  run.change('k1', { move: 0, to: 'g2' });
  expect(run.at(29_900).brokenRules).toEqual([]);
  expect(run.at(30_100).brokenRules).toEqual(['changes-succeed']);
});
