import { expect, test } from 'vitest';
import { createDice, defaultMessageName, Recorder, Replayer, type Plain } from '#harness';
import * as wide from '#kit/wide';
import { listScriptFaults, removePieces } from '../../../engine/run/script-pieces.ts';
import { Story } from '../../../kit/story.ts';
import { bootNode, TestRun } from '../../support/harness/worlds.ts';

const NODES = ['n1', 'n2'];
const SEEDS = Array.from({ length: 20 }, (_, i) => `wide ${i}`);

/**
 * A node that pings every 10 ms, numbering its pings from 1 after each restart. On receiving ping
 * 50, it saves to disk and replies with `ok: false`.
 */
const pinger = bootNode((env) => {
  env.net.receive((message, from) => {
    const { kind, n } = message as { kind: string; n: number };
    if (kind !== 'ping') return;
    if (n === 50) env.disk.save({ refused: n });
    env.net.send(from, { kind: 'pong', ok: n !== 50 });
    env.trace('replied');
  });
  env.spawn('ping', async () => {
    for (let n = 1; ; n++) {
      env.net.send(env.id === 'n1' ? 'n2' : 'n1', { kind: 'ping', n });
      await env.sleep(10);
    }
  });
});

async function runFollowed<T>(seed: string, follow: (run: wide.RunFollower) => T) {
  const run = new TestRun({ seed });
  const recorder = new Recorder(run.world, defaultMessageName);
  const story = new Story(run.world, {});
  let result: T | undefined;
  const { digest } = await run.story(async () => {
    run.start({ n1: pinger, n2: pinger });
    result = follow(wide.followRun(story));
    await story.sleep(1000);
    story.nemesis.endAllFaults();
    await story.sleep(200);
  });
  return { run, digest, script: recorder.script, result: result as T };
}

const followWithAll = (run: wide.RunFollower): void => {
  wide.keepLateCopies(run, { originals: 0.3 });
  wide.strikeAfterEachKind(run, { victims: NODES, lasting: [1, 50], maxDown: 2 });
  wide.restartAtAnyMoment(run, { victims: NODES, lasting: [1, 50] });
};

test('event-triggered faults replay exactly and can all be removed', async () => {
  for (const seed of SEEDS.slice(0, 8)) {
    const { digest, script } = await runFollowed(seed, followWithAll);
    const replay = async (what: typeof script) => {
      const run = new TestRun({ seed });
      void new Replayer(run.world, what, defaultMessageName, () => pinger);
      return { run, end: await run.world.runScheduled() };
    };
    expect(listScriptFaults(script).length).toBeGreaterThan(5);
    expect((await replay(script)).end.digest).toBe(digest);
    const { run } = await replay(removePieces(script, listScriptFaults(script)));
    expect([...run.of('fault'), ...run.of('hold'), ...run.of('release')]).toEqual([]);
  }
});

test('no fault starts after the calm period begins, and all copies are delivered', async () => {
  const { run } = await runFollowed('calm', followWithAll);
  const harms = [...run.of('fault'), ...run.of('hold'), ...run.of('release')];
  expect(harms.filter(({ at }) => at > 1000)).toEqual([]);
  expect(run.of('release')).toHaveLength(run.of('hold').length);
});

test('a follower that only observes does not change the run', async () => {
  const kinds = new Set<string>();
  const looked = await runFollowed('look', (run) =>
    run.atEachKind({ after: ['send', 'durable'], chance: () => 1 }, ({ kind }) => kinds.add(kind)),
  );
  expect(looked.digest).toBe((await runFollowed('look', () => {})).digest);
  expect([...kinds]).toEqual([
    'send ping',
    'send pong ok=true',
    'durable refused',
    'send pong ok=false',
  ]);
});

test('a rare message (1 in 100) is duplicated in most runs', async () => {
  let copied = 0;
  for (const seed of SEEDS) {
    const { run } = await runFollowed(seed, wide.keepLateCopies);
    const isRefusal = (message: Plain) => (message as { ok?: boolean }).ok === false;
    if (run.of('deliver').some(({ copy, message }) => copy > 0 && isRefusal(message))) copied++;
    expect(run.of('hold').length).toBeLessThan(50);
  }
  expect(copied).toBeGreaterThan(15);
});

test.each(['death', 'silence'] as const)('the last message before %s arrives', async (harm) => {
  const { run, result } = await runFollowed('last', (follower) =>
    wide.strikeAfterEachKind(follower, {
      victims: ['n1'],
      harms: [harm],
      lasting: [900, 900],
      chance: (_, kind) => (kind === 'send pong ok=false' ? 1 : 0),
    }),
  );
  expect(result).toMatchObject([{ node: 'n1', harm }]);
  const heard = run.of('deliver').filter(({ from, at }) => from === 'n1' && at < 1000);
  expect(heard.at(-1)?.message).toEqual({ kind: 'pong', ok: false });
  expect(run.world.nodes.get('n1')?.life === undefined).toBe(harm === 'death');
});

test('no more victims are down at once than allowed', async () => {
  const { run } = await runFollowed('down', (follower) =>
    wide.restartAtAnyMoment(follower, { victims: NODES, every: 3, lasting: [5, 50] }),
  );
  const changes = run.events.filter(({ type }) => type === 'crash' || type === 'start').slice(2);
  expect(changes.length).toBeGreaterThan(20);
  expect(changes.every(({ type }, i) => type === (i % 2 === 0 ? 'crash' : 'start'))).toBe(true);
});

test('keys are distinct, respect their limits, and cover every edge case', () => {
  const dice = createDice('keys', 'test');
  const limits = { maxLength: 8, isAllowed: (text: string) => text !== '' };
  const seen = new Set<string>();
  for (let count = 1; count < 80; count++) {
    const keys = wide.drawKeys(dice, count, limits);
    expect(new Set(keys).size).toBe(count);
    for (const key of [...keys, wide.drawText(dice, limits)]) seen.add(key);
  }
  const missing = wide.AWKWARD_KEYS.filter((key) => !seen.has(key));
  expect(missing).toEqual(wide.AWKWARD_KEYS.filter((key) => key === '' || key.length > 8));
  expect(seen).toContain('kkkkkkkx');
});

test('durations and counts reach every order of magnitude, within their limits', () => {
  const dice = createDice('scales', 'test');
  const digits = (draw: () => number) =>
    new Set(Array.from({ length: 200 }, () => String(Math.floor(draw())).length));
  expect(digits(() => wide.drawDuration(dice))).toEqual(new Set([1, 2, 3, 4, 5, 6]));
  expect(digits(() => wide.drawCount(dice))).toEqual(new Set([1, 2, 3]));
  expect(digits(() => wide.drawCount(dice, 12, 40))).toEqual(new Set([2]));
});
