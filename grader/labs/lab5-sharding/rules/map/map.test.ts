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

  test('accepts any balanced assignment with the fewest moves', () => {
    expect(check('11111111', '11112222', '12')).toBeUndefined();
    expect(check('11111111', '21212121', '12')).toBeUndefined();
    expect(check('11112222', '11132232', '123')).toBeUndefined();
    expect(check('11112222', '31112223', '123')).toBeUndefined();
    expect(check('11122233', '11122211', '12')).toBe('balanced');
    expect(check('11122233', '11122212', '12')).toBeUndefined();
  });

  test('reports shard counts that differ by more than one', () => {
    expect(check('11111111', '11111222', '12')).toBe('balanced');
    expect(check('11111111', '11122233', '1234')).toBe('balanced');
  });

  test('quotes the IDs of groups that are not plain words', () => {
    const owners = ['0', '0', '0', 'g', 'g', 'g1', 'g1', 'g 1'];
    expect(findBalanceProblem(owners, owners, ['0', 'g', 'g1', 'g 1'])?.text).toBe(
      'Group "0" has 3 shards, but group "g 1" has 1. The owners are "0" "0" "0" g g g1 g1 "g 1".',
    );
    expect(findBalanceProblem(owners, owners, ['g', 'g 1'])?.text).toBe(
      'Shard 0 is assigned to "0", but the groups are g, "g 1".',
    );
  });

  test('allows more groups than shards', () => {
    expect(check('11111111', '12345678', '123456789')).toBeUndefined();
    expect(check('12345678', '12345678', '123456789')).toBeUndefined();
    expect(check('12345678', '92345678', '123456789')).toBe('few-moves');
  });

  test('reports unnecessary moves, even if the map was unbalanced before', () => {
    expect(check('11112222', '22213311', '123')).toBe('few-moves');
    expect(check('11111112', '21132231', '123')).toBe('few-moves');
    expect(check('11111112', '11132232', '123')).toBeUndefined();
    expect(fewestMoves(toOwners('11111112'), toOwners('123'))).toBe(4);
  });

  test('reports a shard that is unassigned, or whose group has left', () => {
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

  test('the next configuration must have the next number and the right groups', () => {
    expect(findChangeProblem(one, join, two)).toBeUndefined();
    expect(findChangeProblem(one, join, { ...two, num: 1 })?.rule).toBe('only-the-change');
    expect(findChangeProblem(one, join, { ...two, groups: one.groups })?.rule).toBe(
      'only-the-change',
    );
  });

  test('a change with no effect must return the same configuration', () => {
    for (const change of [{ leave: ['g1'] }, { leave: ['g9'] }, { move: 0, to: 'g9' }, join]) {
      const config = change === join ? two : one;
      expect(findChangeProblem(config, change, { ...config })).toBeUndefined();
      expect(findChangeProblem(config, change, { ...config, num: config.num + 1 })?.rule).toBe(
        'only-the-change',
      );
    }
  });

  test('a move must reassign only the requested shard', () => {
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

  test('reports a configuration that is written before its predecessor', () => {
    const run = new HandWrittenShardRun().writeFirst().write(createConfig(3, '21122233'));
    expect(run.brokenRules).toEqual(['written-once']);
  });

  test('a failed cas does not count as a write', () => {
    const run = new HandWrittenShardRun().writeFirst().write(createConfig(2, '21122233'));
    run.write(createConfig(2, '31122233')).write(createConfig(1, '11111111'));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('changes-count', () => {
  const change = { move: 0, to: 'g2' };

  test('reports a change whose returned configuration lacks it or does not exist', () => {
    const run = new HandWrittenShardRun().writeFirst();
    run.endChange(run.change('k1', change), 1);
    expect(run.brokenRules).toEqual(['changes-count']);
    expect(run.violations[0]).toMatchObject({ node: 'k1' });
    run.endChange(run.change('k2', change), 2);
    expect(run.violations[1]?.text).toContain('that configuration is not in');
  });

  test('reports a configuration that was already stale when the change was requested', () => {
    const run = new HandWrittenShardRun().writeFirst().write(createConfig(2, '21122233'));
    run.write(createConfig(3, '11122233'));
    run.endChange(run.change('k1', change), 2);
    expect(run.violations[0]?.text).toContain('is stale: the directory already had');
  });

  test('another controller may undo a change before it returns', () => {
    const run = new HandWrittenShardRun().writeFirst();
    const call = run.change('k1', change);
    run.change('k2', { move: 0, to: 'g1' });
    run.write(createConfig(2, '21122233')).write(createConfig(3, '11122233'));
    expect(run.endChange(call, 2).brokenRules).toEqual([]);
  });

  test('an impossible change may return the current configuration', () => {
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

  test('reports a configuration that matches no pending change', () => {
    expect(write('31122233')).toEqual(['only-the-change']);
  });

  test('a configuration may make any one of the pending changes, or none', () => {
    expect(['21122233', '13122233', '11122233'].flatMap(write)).toEqual([]);
  });
});

describe('the report of a bad configuration in the directory', () => {
  const write = (change: object, owners: string, groups?: string[]) => {
    const run = new HandWrittenShardRun().writeFirst();
    run.change('k1', change);
    return run.write(createConfig(2, owners, groups)).violations[0];
  };

  test('says what changed and what was requested, when a move loses a group', () => {
    const violation = write({ move: 6, to: 'g1' }, '11122211', ['g1', 'g2']);
    expect(violation.rule).toBe('balanced');
    expect(violation.text).toMatch(
      'changes the groups from g1, g2, g3 to g1, g2 (pending changes: move 6 to g1)',
    );
    expect(violation.text).toMatch(/No pending change leads to those groups\. Which .*\?$/);
  });

  test("keeps the rule's question about balancing if the groups are the requested ones", () => {
    const violation = write({ leave: ['g3'] }, '11122211', ['g1', 'g2']);
    expect(violation.text).toMatch(/\(pending changes: leave g3\)\. Group g1 has 5 shards[^?]*$/);
  });

  test("doesn't assume a move, when a leave keeps its group", () => {
    const violation = write({ leave: ['g3'] }, '11122212', ['g1', 'g2', 'g3']);
    expect(violation.rule).toBe('only-the-change');
    expect(violation.text).toContain('keeps the groups g1, g2, g3 (pending changes: leave g3)');
    expect(violation.text).not.toContain('would be enough');
  });
});

describe('a directory with more clients than sessions', () => {
  /**
   * Builds a run in which k1 tries to write configuration 2 and receives `reply`. If the reply is
   * `EXPIRED`, k2 then writes a different configuration 2.
   */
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

  test('a write in an expired session does not count, even though it is in the log', () => {
    expect(race(EXPIRED).brokenRules).toEqual([]);
  });

  test('a write counts as soon as it is confirmed', () => {
    expect(race(ok(null)).violations[0]?.text).toContain('moves shard 0 from g1 to g2');
  });
});
