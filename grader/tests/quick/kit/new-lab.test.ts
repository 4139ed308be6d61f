/** Tests `#kit/lab` on a lock service, whose calls may legitimately wait for each other. */
import { describe, expect, test } from 'vitest';
import type { Script } from '#harness';
import { checkDeadline, checkLinearizable, defineKit, defineRule, type CallModel } from '#kit/lab';
import { runOnce, runScript } from '../../../engine/run/run.ts';
import { shrinkScript } from '../../../engine/host/shrink/shrink.ts';
import { completeScenario } from '../../../kit/scenario.ts';

const LOCK: CallModel<string | null> = {
  initial: null,
  step(holder, { node, method }) {
    if (method === 'acquire') return holder === null ? node : undefined;
    return holder === node ? null : undefined;
  },
};

type Bug = 'gives up' | 'grants twice' | 'slow' | 'throws';

/** A server and a polling client, which relies on getting one call at a time. */
const createLock = (bug?: Bug) => () => ({
  start(env) {
    let holder = null;
    env.rpc.handle('acquire', (_, from) => bug === 'grants twice' || (holder ??= from) === from);
    env.rpc.handle('release', (_, from) => {
      if (holder === from) holder = null;
      return true;
    });
    let isBusy = false;
    async function send(method: string) {
      if (isBusy || bug === 'throws') throw new Error('two calls at once');
      isBusy = true;
      if (bug === 'slow') await env.sleep(1500);
      for (;;) {
        const reply = await env.rpc.call('s', method, null, { timeout: 50 });
        if (reply) break;
        await env.sleep(reply === undefined && bug === 'gives up' ? 1e6 : 20);
      }
      isBusy = false;
    }
    return { acquire: () => send('acquire'), release: () => send('release') };
  },
});

const WITH_MODEL = [checkLinearizable(LOCK), checkDeadline(1000)];

async function play(run, bug?: Bug, rules = WITH_MODEL, fields = {}) {
  const { kit, defineScenario } = defineKit({ rules });
  const body = async (story) => {
    story.startNodes(['s', 'c1', 'c2', 'c3']);
    await run(story);
  };
  const scenario = completeScenario(
    defineScenario({ title: '', steps: ['A1'], run: body, ...fields }),
  );
  let script: Script | undefined;
  const onScript = (recorded) => void (script = recorded);
  const outcome = await runOnce({ kit, scenario, program: createLock(bug), seed: 'a', onScript });
  return { kit, script, outcome, result: outcome.violation?.rule ?? outcome.error ?? 'pass' };
}

/** Shrinks a failure, and replays it on the correct program. */
async function shrink(run, bug: Bug, rules = WITH_MODEL) {
  const { kit, script, outcome } = await play(run, bug, rules);
  const ids = kit.rules.rules.map(({ id }) => id);
  const replay = (candidate, program) =>
    runScript({ kit, program, script: candidate, rules: ids, options: {} });
  const rule = kit.rules.rules.find(({ id }) => id === outcome.violation.rule);
  const shrunk = await shrinkScript(
    script,
    outcome.violation,
    async (candidate) => ({ run: await replay(candidate, createLock(bug)), cost: 1 }),
    { needsAllCalls: rule.needsAllCalls, findSetup: kit.findSetup },
  );
  return {
    calls: shrunk.script.steps.flatMap(({ action }) =>
      action.do === 'invoke' ? action.method : [],
    ),
    buggy: (await replay(shrunk.script, createLock(bug))).violation?.rule,
    correct: (await replay(shrunk.script, createLock())).verdict,
  };
}

async function holdLock(story, client: string, ms = 10) {
  await story.call(client, 'acquire');
  await story.sleep(ms);
  await story.call(client, 'release');
}

const contend = (story, ms = 10) =>
  Promise.all(['c1', 'c2', 'c3'].map((client) => holdLock(story, client, ms)));

const loseReply = (skip: number) => async (story) => {
  story.nemesis.drop({ from: 's', to: 'c1', skip, times: 1 });
  const done = Promise.all([
    holdLock(story, 'c1'),
    story.sleep(5).then(() => holdLock(story, 'c2')),
  ]);
  await story.sleep(100);
  story.nemesis.endAllFaults();
  await done;
};

describe('checkDeadline', () => {
  test.each([10, 990, 999, 1000, 5000])(
    'lets a call wait for a lock held for %i ms',
    async (ms) => {
      expect((await play((story) => contend(story, ms))).result).toBe('pass');
    },
  );

  test('applies in a run without faults', async () => {
    expect((await play((story) => holdLock(story, 'c1'), 'slow')).result).toBe('returns-in-time');
  });

  test("doesn't let two calls for a free lock excuse each other", async () => {
    const { outcome } = await play(contend, 'slow');
    expect(outcome.violation).toMatchObject({ rule: 'returns-in-time', at: 1000 });
  });

  test('applies again when the lock is released', async () => {
    const { outcome } = await play(async (story) => {
      await story.call('c1', 'acquire');
      story.nemesis.drop({ to: 'c2', times: 1 });
      const acquired = story.call('c2', 'acquire');
      await story.sleep(100);
      story.nemesis.endAllFaults();
      await story.sleep(3000);
      story.nemesis.crash('c3', { for: 1 });
      await story.call('c1', 'release');
      await acquired;
    }, 'gives up');
    // The server may have given c2 the lock only after the release.
    expect(outcome.violation).toMatchObject({ rule: 'returns-in-time', node: 'c2' });
    expect(outcome.at).toBeGreaterThan(4100);
  });

  test.each([
    ['a crash', (story) => story.nemesis.crash('s')],
    ['a pause', (story) => story.nemesis.pause('s')],
    ['a partition', (story) => story.nemesis.cut('c1', 's')],
    ['dropped messages', (story) => story.nemesis.drop({ to: 's' })],
    ['held messages', (story) => story.nemesis.hold({ to: 's' })],
    ['delayed messages', (story) => story.nemesis.delay({ to: 's' }, 2500)],
  ])('waits for the end of %s', async (_, beginFault) => {
    const { result } = await play(async (story) => {
      beginFault(story);
      const acquired = story.call('c1', 'acquire');
      await story.sleep(5000);
      story.nemesis.endAllFaults();
      await acquired;
    });
    expect(result).toBe('pass');
  });

  test('applies after a timed fault, and with up to maxDown nodes down', async () => {
    const crash = (options) => async (story) => {
      story.nemesis.crash('c3', options);
      await story.call('c1', 'acquire');
    };
    expect((await play(crash({ for: 100 }), 'slow')).result).toBe('returns-in-time');
    expect((await play(crash({}), 'slow')).result).toBe('pass');
    const tolerant = [checkDeadline(1000, { maxDown: 1 })];
    expect((await play(crash({}), 'slow', tolerant)).result).toBe('returns-in-time');
  });

  test('covers only its methods', async () => {
    const rules = [checkDeadline(1000, { methods: ['release'] })];
    const { outcome } = await play((story) => holdLock(story, 'c1'), 'slow', rules);
    expect(outcome.violation.text).toMatch(/^release\(\) on c1 didn't return within 1,000 ms/);
  });

  test('the final check waits for a call that the scenario left pending', async () => {
    const run = async (story) => void story.call('c1', 'acquire');
    expect((await play(run, 'slow')).result).toBe('returns-in-time');
    expect((await play(run, 'slow', WITH_MODEL, { finalCheck: false })).result).toBe('pass');
  });

  test.each([0, 1])('shrinks to a run that a correct program passes (reply %i)', async (skip) => {
    const shrunk = await shrink(loseReply(skip), 'gives up');
    expect(shrunk).toMatchObject({ buggy: 'returns-in-time', correct: 'pass' });
    expect(shrunk.calls.length).toBeLessThanOrEqual(2);
  });

  test('without a model, shrinking keeps every call', async () => {
    const shrunk = await shrink(loseReply(1), 'gives up', [checkDeadline(1000)]);
    expect(shrunk).toMatchObject({ buggy: 'returns-in-time', correct: 'pass' });
    expect(shrunk.calls).toEqual(['acquire', 'acquire', 'release', 'release']);
  });
});

describe('checkLinearizable', () => {
  test('reports the calls that have no valid order', async () => {
    const { outcome } = await play(contend, 'grants twice');
    expect(outcome.violation.text).toMatch(
      /acquire\(\) on c\d returns and acquire\(\) on c\d returns/,
    );
  });

  test('a lone wrong result comes with the earlier calls and the state', async () => {
    const step = (count, { method }, result) =>
      method === 'acquire' || result === undefined ? count + 1 : undefined;
    const rules = [checkLinearizable({ initial: 0, step })];
    const { violation } = (await play((story) => holdLock(story, 'c1'), undefined, rules)).outcome;
    expect(violation.text).toMatch(/After the other calls, the state could be 1\.$/);
    expect(violation.proof.map(({ text }) => text)).toContain('acquire() → done');
  });

  test("doesn't shrink to a release without its acquire", async () => {
    const run = (story) => holdLock(story, 'c1').then(() => contend(story));
    const { calls, ...verdicts } = await shrink(run, 'grants twice');
    expect(verdicts).toEqual({ buggy: 'linearizable', correct: 'pass' });
    expect(calls).toEqual(['acquire', 'acquire']);
  });

  test('checks the end of a long history', async () => {
    const run = async (story) => {
      for (let i = 0; i < 60; i++) await holdLock(story, 'c1');
      await story.call('c1', 'acquire');
      await story.call('c2', 'acquire');
    };
    expect((await play(run, 'grants twice')).result).toBe('linearizable');
  });

  test.each([
    ['keyOf', { keyOf: ({ node }) => node }],
    ['methods', { methods: ['other'] }],
    ['isUnknown', { isUnknown: (result) => result === null }],
  ])('%s can make a history legal', async (_, options) => {
    const rules = [checkLinearizable(LOCK, options)];
    expect((await play(contend, 'grants twice', rules)).result).toBe('pass');
  });

  test('rejects a model that forgets about pending calls', async () => {
    const model = { initial: 0, step: (state, _, result) => (result === null ? state : undefined) };
    const { outcome } = await play(contend, undefined, [checkLinearizable(model)]);
    expect(outcome).toMatchObject({
      verdict: 'broken',
      error: expect.stringContaining('undefined'),
    });
  });
});

describe('a story', () => {
  test('a replay queues calls that the scenario made one at a time', async () => {
    const rules = [checkLinearizable(LOCK)];
    const { kit, script } = await play(
      (story) => holdLock(story, 'c1').then(() => story.sleep(4000)),
      undefined,
      rules,
    );
    const options = { kit, script, rules: ['no-throw', 'linearizable'], options: {} };
    expect((await runScript({ ...options, program: createLock('slow') })).verdict).toBe('pass');
  });

  test('concurrent calls reach the program, in a replay too', async () => {
    const run = (story) => Promise.all([story.call('c1', 'acquire'), story.call('c1', 'acquire')]);
    const { kit, script, result } = await play(run);
    const saved = JSON.parse(JSON.stringify(script));
    const options = { kit, script: saved, rules: ['no-throw'], options: {} };
    const replayed = await runScript({ ...options, program: createLock() });
    expect([result, replayed.violation?.rule]).toEqual(['no-throw', 'no-throw']);
  });

  test('a call gives undefined if its node crashes or is down', async () => {
    const results = [];
    await play(async (story) => {
      const pending = story.call('c1', 'acquire');
      story.nemesis.crash('c1');
      results.push(
        await pending,
        await story.call('c1', 'acquire'),
        await story.call('c2', 'acquire'),
      );
    });
    expect(results).toEqual([undefined, undefined, null]);
  });

  test("has a suite's defaults", () => {
    const scenario = defineKit().defineScenario({ title: '', async run() {} });
    expect(scenario).toMatchObject({
      checksEfficiency: true,
      finalCheck: true,
      variesSetup: true,
    });
  });
});

test('a custom rule reports under its own ID', async () => {
  const rule = defineRule({
    id: 'silent',
    sentence: 'No node sends anything.',
    watch: ({ report }) => ({
      observe: (event) => event.type === 'send' && report(event.node, 'It sends.'),
    }),
  });
  expect((await play(contend, undefined, [rule])).result).toBe('silent');
});

test.each([
  [{ rule: [] }, 'rule: there is no such field'],
  [{ rules: [checkDeadline(1, { method: [] })] }, 'rules[0].method: there is no such field'],
  [{ rules: [checkDeadline] }, 'rules[0].id'],
  [{ rules: [checkDeadline(1), checkDeadline(2)] }, 'rules[1].id: there is already a rule'],
])('defineKit rejects %j', (options, message) => {
  expect(() => defineKit(options)).toThrow(message);
});
