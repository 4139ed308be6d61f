import { describe, expect, test } from 'vitest';
import { FIRST_CONFIG, type Config } from '../../../../../labs/lab5-sharding/types.ts';
import {
  cas,
  createConfig,
  EXPIRED,
  HandWrittenShardRun,
  ok,
  toOwners,
} from '../hand-written-run.ts';
import { fewestMoves, findBalanceProblem, findChangeProblem } from './map-problems.ts';

describe('balanced, few-moves, shards-have-owners', () => {
  const check = (before: string, after: string, groups: string): string | undefined =>
    findBalanceProblem(toOwners(before), toOwners(after), toOwners(groups))?.rule;

  test('any choice of shards and any order of groups will do', () => {
    expect(check('11111111', '11112222', '12')).toBeUndefined();
    expect(check('11111111', '21212121', '12')).toBeUndefined();
    expect(check('11112222', '11132232', '123')).toBeUndefined();
    expect(check('11112222', '31112223', '123')).toBeUndefined();
    expect(check('11122233', '11122211', '12')).toBe('balanced');
    expect(check('11122233', '11122212', '12')).toBeUndefined();
  });

  test('a group that has more than one shard above another is reported', () => {
    expect(check('11111111', '11111222', '12')).toBe('balanced');
    expect(check('11111111', '11122233', '1234')).toBe('balanced');
  });

  test('more groups than shards is fine, if each shard has one of its own', () => {
    expect(check('11111111', '12345678', '123456789')).toBeUndefined();
    expect(check('12345678', '12345678', '123456789')).toBeUndefined();
    expect(check('12345678', '92345678', '123456789')).toBe('few-moves');
  });

  test('a shard that moves without need is reported, also if the balance was off', () => {
    expect(check('11112222', '22213311', '123')).toBe('few-moves');
    expect(check('11111112', '21132231', '123')).toBe('few-moves');
    expect(check('11111112', '11132232', '123')).toBeUndefined();
    expect(fewestMoves(toOwners('11111112'), toOwners('123'))).toBe(4);
  });

  test('a shard of a group that is gone is reported, and so is one that nobody has', () => {
    expect(check('11112222', '11112222', '1')).toBe('shards-have-owners');
    expect(findBalanceProblem(FIRST_CONFIG.shards, FIRST_CONFIG.shards, ['g1'])?.rule).toBe(
      'shards-have-owners',
    );
  });
});

describe('only-the-change', () => {
  const one = createConfig(1, '11111111', ['g1']);
  const two = createConfig(2, '11112222', ['g1', 'g2']);
  const join = { join: { g2: ['g2'] } };

  test('the next configuration has the next number, and the groups with their servers', () => {
    expect(findChangeProblem(one, join, two)).toBeUndefined();
    expect(findChangeProblem(one, join, { ...two, num: 1 })?.rule).toBe('only-the-change');
    expect(findChangeProblem(one, join, { ...two, groups: one.groups })?.rule).toBe(
      'only-the-change',
    );
  });

  test('a change that changes nothing returns the same configuration', () => {
    for (const change of [{ leave: ['g1'] }, { leave: ['g9'] }, { move: 0, to: 'g9' }, join]) {
      const config = change === join ? two : one;
      expect(findChangeProblem(config, change, { ...config })).toBeUndefined();
      expect(findChangeProblem(config, change, { ...config, num: config.num + 1 })?.rule).toBe(
        'only-the-change',
      );
    }
  });

  test('a move moves one shard', () => {
    const moved = (text: string): Config => ({ ...two, num: 3, shards: toOwners(text) });
    const change = { move: 0, to: 'g2' };
    expect(findChangeProblem(two, change, moved('21112222'))).toBeUndefined();
    expect(findChangeProblem(two, change, moved('12112222'))?.rule).toBe('only-the-change');
    expect(findChangeProblem(two, change, moved('21112221'))?.rule).toBe('only-the-change');
  });
});

describe('written-once', () => {
  test('a configuration that replaces another is reported', () => {
    const stands = createConfig(2, '21122233');
    const run = new HandWrittenShardRun().writeFirst().write(stands);
    run.write(createConfig(2, '31122233'), JSON.stringify(stands));
    expect(run.brokenRules).toEqual(['written-once']);
    expect(run.violations[0]?.text).toBe(
      'Configuration 2 was already in the directory, and a later write replaced it.',
    );
  });

  test('a configuration without the one before it is reported', () => {
    const run = new HandWrittenShardRun().writeFirst().write(createConfig(3, '21122233'));
    expect(run.brokenRules).toEqual(['written-once']);
  });

  test('a write that finds another configuration changes nothing', () => {
    const run = new HandWrittenShardRun().writeFirst().write(createConfig(2, '21122233'));
    run.write(createConfig(2, '31122233')).write(createConfig(1, '11111111'));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('changes-count', () => {
  const change = { move: 0, to: 'g2' };

  test('a change that is in no configuration is reported', () => {
    const run = new HandWrittenShardRun().writeFirst();
    run.endChange(run.change('k1', change), 1);
    expect(run.brokenRules).toEqual(['changes-count']);
    expect(run.violations[0]).toMatchObject({ node: 'k1' });
    run.endChange(run.change('k2', change), 2);
    expect(run.violations[1]?.text).toContain('that configuration is not in');
  });

  test('a configuration that was old when the change was asked for is reported', () => {
    const run = new HandWrittenShardRun().writeFirst().write(createConfig(2, '21122233'));
    run.write(createConfig(3, '11122233'));
    run.endChange(run.change('k1', change), 2);
    expect(run.violations[0]?.text).toContain('is stale: the directory already had');
  });

  test('another controller may have undone it when it is answered', () => {
    const run = new HandWrittenShardRun().writeFirst();
    const call = run.change('k1', change);
    run.change('k2', { move: 0, to: 'g1' });
    run.write(createConfig(2, '21122233')).write(createConfig(3, '11122233'));
    expect(run.endChange(call, 2).brokenRules).toEqual([]);
  });

  test('what cannot be done is in every configuration', () => {
    const run = new HandWrittenShardRun().write(createConfig(1, '11111111', ['g1']));
    for (const one of [{ leave: ['g1'] }, { leave: ['g2'] }, change])
      run.endChange(run.change('k1', one), 1);
    expect(run.brokenRules).toEqual([]);
  });
});

describe('only-the-change, in the directory', () => {
  const write = (owners: string): readonly string[] => {
    const run = new HandWrittenShardRun().writeFirst();
    run.change('k1', { move: 0, to: 'g2' });
    run.change('k2', { move: 1, to: 'g3' });
    return run.write(createConfig(2, owners)).brokenRules;
  };

  test('a configuration that no open request explains is reported', () => {
    expect(write('31122233')).toEqual(['only-the-change']);
  });

  test('it may make any one of the requested changes, or none', () => {
    expect(['21122233', '13122233', '11122233'].flatMap(write)).toEqual([]);
  });
});

describe('a directory with more clients than sessions', () => {
  /** k1 sends its cas, and it comes out of the log. Then k2 writes another configuration 2. */
  const race = (reply: object): HandWrittenShardRun => {
    const run = new HandWrittenShardRun().writeFirst();
    for (let i = 0; i < 21; i++) run.deliver(run.send('c1', 's1', 'RegisterClient', {}));
    const write = (controller: string, owners: string, answer: object): void => {
      run.change(controller, { move: 0, to: `g${owners.charAt(0)}` });
      const operation = cas(null, JSON.stringify(createConfig(2, owners)), 'config/2');
      const arrived = run.deliver(run.request(controller, 's1', operation, `${controller} 1`));
      run.apply({ operation, session: { clientId: controller, sequenceNum: 1 } }, ['s1']);
      run.reply(arrived, answer);
    };
    write('k1', '21122233', reply);
    if (reply === EXPIRED) write('k2', '31122233', ok(null));
    run.sendStep('g3', 'InstallShard', 0, 2, 'k2');
    return run;
  };

  test('a write in a forgotten session does not count, although it is in the log', () => {
    expect(race(EXPIRED).brokenRules).toEqual([]);
  });

  test('a write counts as soon as it is confirmed', () => {
    expect(race(ok(null)).violations[0]?.text).toContain('moves shard 0 from g1 to g2');
  });
});
