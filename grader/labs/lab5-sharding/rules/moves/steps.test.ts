import { describe, expect, test } from 'vitest';
import { cas, createConfig, HandWrittenShardRun, OK, UNKNOWN } from '../hand-written-run.ts';

/** Configuration 2 moves shard 0 from g1 to g2. */
const startMove = (): HandWrittenShardRun =>
  new HandWrittenShardRun().writeFirst().write(createConfig(2, '21122233'));

describe('moves-by-the-map', () => {
  test('reports a migration that is in no configuration', () => {
    const run = new HandWrittenShardRun().writeFirst();
    run.sendStep('g1', 'FreezeShard', 0, 2);
    expect(run.brokenRules).toEqual(['moves-by-the-map']);
    expect(run.violations[0]?.text).toContain('Configuration 2 is not in the directory.');
    const other = startMove();
    other.sendStep('g1', 'FreezeShard', 1, 2);
    expect(other.violations[0]?.text).toContain('Configuration 2 does not move shard 1.');
  });

  test('reports a step that is sent to the wrong group', () => {
    const run = startMove();
    run.sendStep('g3', 'InstallShard', 0, 2);
    expect(run.violations[0]?.text).toContain('Configuration 2 moves shard 0 from g1 to g2.');
  });

  test('servers may send steps themselves, and may repeat old ones', () => {
    const run = startMove().moveShard(0, 2, 'g1', 'g2').write(createConfig(3, '11122233'));
    run.answerStep(run.sendStep('g1', 'FreezeShard', 0, 2, 'g2'), { ...OK, state: null });
    run.answerStep(run.sendStep('g2', 'InstallShard', 0, 2, 'g2'));
    expect(run.moveShard(0, 3, 'g2', 'g1').brokenRules).toEqual([]);
  });
});

describe('installs-what-was-frozen', () => {
  test('reports an empty install of a shard that had a previous owner', () => {
    const run = startMove().takeStep('g1', 'FreezeShard', 0, 2);
    run.sendInstall('g2', 0, 2, null);
    expect(run.brokenRules).toEqual(['installs-what-was-frozen']);
    expect(run.violations[0]).toMatchObject({ node: 'k1' });
  });

  test('a repeated install may be empty', () => {
    const run = startMove().moveShard(0, 2, 'g1', 'g2');
    run.sendInstall('g2', 0, 2, null, 'k2');
    expect(run.brokenRules).toEqual([]);
  });

  test("a shard's very first install may be empty", () => {
    const run = new HandWrittenShardRun().writeFirst();
    run.sendInstall('g1', 0, 1, null);
    expect(run.brokenRules).toEqual([]);
  });
});

describe('handed-over-until-installed', () => {
  const repeatFreeze = (run: HandWrittenShardRun, reply: object): readonly string[] =>
    run.answerStep(run.sendStep('g1', 'FreezeShard', 0, 2, 'k2'), reply).brokenRules;

  test('reports a group that replies state: null before the shard is installed', () => {
    const run = startMove().takeStep('g1', 'FreezeShard', 0, 2);
    expect(repeatFreeze(run, { ...OK, state: null })).toEqual(['handed-over-until-installed']);
    expect(run.violations[0]).toMatchObject({ node: 'g1' });
  });

  test('a group may return the state again, or reply unknown', () => {
    expect(repeatFreeze(startMove(), UNKNOWN)).toEqual([]);
    const run = startMove().takeStep('g1', 'FreezeShard', 0, 2);
    expect(repeatFreeze(run, { ...OK, state: {} })).toEqual([]);
  });

  test('state: null is allowed once the new owner has installed or frozen the shard', () => {
    expect(repeatFreeze(startMove().moveShard(0, 2, 'g1', 'g2'), { ...OK, state: null })).toEqual(
      [],
    );
    // g2 never confirms the install, as if it had crashed before replying.
    const run = startMove().takeStep('g1', 'FreezeShard', 0, 2);
    run.sendStep('g2', 'InstallShard', 0, 2);
    run.write(createConfig(3, '31122233')).takeStep('g2', 'FreezeShard', 0, 3);
    expect(repeatFreeze(run, { ...OK, state: null })).toEqual([]);
  });
});

test('freezes-what-arrived accepts a shard that the group has fetched itself', () => {
  const freezeTwice = (firstSender: string): readonly string[] => {
    const run = startMove().write(createConfig(3, '31122233'));
    run.answerStep(run.sendStep('g1', 'FreezeShard', 0, 2, firstSender), { ...OK, state: {} });
    return run.takeStep('g2', 'FreezeShard', 0, 3).brokenRules;
  };
  expect(freezeTwice('k1')).toEqual(['freezes-what-arrived']);
  expect(freezeTwice('g2')).toEqual([]);
});

test('freezes-what-arrived also names the controller that skipped the migration', () => {
  const config = createConfig(3, '31122233');
  const run = startMove();
  run.request('k2', 's1', cas(null, JSON.stringify(config), 'config/3'), 'x 1');
  run.write(config).takeStep('g2', 'FreezeShard', 0, 3);
  const violation = run.violations.find(({ rule }) => rule === 'freezes-what-arrived');
  expect(violation?.text).toMatch(/Either k2 gave up on that migration .*, or g2 should/);
  expect(violation?.proof.map(({ node }) => node)).toEqual(['k2', 'g2']);
});

test('deletes-in-time applies only if nothing fails', () => {
  const install = () =>
    startMove().takeStep('g1', 'FreezeShard', 0, 2).takeStep('g2', 'InstallShard', 0, 2).at(1900);
  expect(install().at(2100).brokenRules).toEqual(['deletes-in-time']);
  expect(install().takeStep('g1', 'DeleteShard', 0, 2).at(2100).brokenRules).toEqual([]);
  expect(install().crash('k1').start('k1').at(5000).brokenRules).toEqual([]);
});

describe('installed-before-deleted', () => {
  test('a delete before any server has installed the shard is reported', () => {
    const run = startMove().takeStep('g1', 'FreezeShard', 0, 2);
    run.answerStep(run.sendStep('g2', 'InstallShard', 0, 2), UNKNOWN);
    run.sendStep('g1', 'DeleteShard', 0, 2);
    expect(run.brokenRules).toEqual(['installed-before-deleted']);
    expect(run.violations[0]).toMatchObject({ node: 'k1' });
    expect(run.violations[0]?.text).toContain('InstallShard reached g2 and may have taken effect');
  });

  test('accepts an install that was confirmed to a different controller', () => {
    const run = startMove().takeStep('g1', 'FreezeShard', 0, 2);
    run.answerStep(run.sendStep('g2', 'InstallShard', 0, 2, 'k2'));
    run.sendStep('g1', 'DeleteShard', 0, 2);
    expect(run.brokenRules).toEqual([]);
  });
});

describe('old-steps-do-nothing', () => {
  test('reports a group that returns a state for a freeze that arrived after the delete', () => {
    const run = startMove().moveShard(0, 2, 'g1', 'g2');
    run.answerStep(run.sendStep('g1', 'FreezeShard', 0, 2), { ...OK, state: {} });
    expect(run.brokenRules).toEqual(['old-steps-do-nothing']);
  });

  test('a freeze that came before the delete may be answered after it', () => {
    const run = startMove();
    const early = run.sendStep('g1', 'FreezeShard', 0, 2, 'k2');
    run.moveShard(0, 2, 'g1', 'g2').answerStep(early, { ...OK, state: {} });
    expect(run.brokenRules).toEqual([]);
  });
});

describe('steps-after-commit', () => {
  test('an install that is confirmed before its group has applied anything is reported', () => {
    const run = startMove().takeStep('g1', 'FreezeShard', 0, 2);
    run.reply(run.sendStep('g2', 'InstallShard', 0, 2), OK);
    expect(run.brokenRules).toEqual(['steps-after-commit']);
  });

  test('a repeated step needs no entry of its own', () => {
    const run = startMove().moveShard(0, 2, 'g1', 'g2');
    run.reply(run.sendStep('g2', 'InstallShard', 0, 2, 'k2'), OK);
    expect(run.brokenRules).toEqual([]);
  });
});
