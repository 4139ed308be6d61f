import { describe, expect, test } from 'vitest';
import type { BootNode, Env, TraceEvent } from '#harness';
import { runOnce } from '../../../../engine/run/run.ts';
import { guardLabels } from '../../../../kit/guard-labels.ts';
import type { LabKit } from '../../../../kit/lab-kit.ts';
import type { MonitorContext } from '../../../../kit/monitor.ts';
import { Story } from '../../../../kit/story.ts';
import { ViewerState } from '../../../../viewer/run/viewer-state.ts';
import { countingView, RecordedTrace } from '../../../support/viewer/recorded-run.ts';

type Look = (event: TraceEvent, context: MonitorContext) => void;

const fail = (): never => {
  throw new TypeError('our mistake');
};
const failAt = (type: TraceEvent['type']): Look => {
  return (event) => void (event.type === type && fail());
};
const sendOnce = (env: Env): void => env.net.send('b', null);

/** Runs `start` on node `a`, under these monitors. */
function run(looks: readonly Look[], prepare: (story: Story) => void = () => {}, start = sendOnce) {
  const boot: BootNode = (env) => (start(env as never), {});
  const kit: LabKit = {
    rules: {
      rules: ['form', 'no-throw'].map((id) => ({ id, sentence: '', from: 'A', note: '' })),
      monitors: looks.map((look) => ({
        rules: ['form'],
        create: (context) => ({ observe: (event) => look(event, context) }),
      })),
    },
    createStory: (world) => new Story(world, {}),
    createBoot: () => boot,
    createMessageNamer: () => fail,
    labels: {},
  };
  const heading = { points: 1, title: '', note: '', shape: 'story', witnesses: {} } as const;
  const tell = (story: Story): Promise<void> => {
    prepare(story);
    story.world.addNode('a', boot);
    story.world.startNode('a');
    return story.sleep(100);
  };
  const scenario = { ...heading, steps: ['A1'], run: tell } as const;
  return runOnce({ kit, scenario, program: fail, seed: '', onScript: () => {} });
}

describe('an exception in grader code is blamed on the grader', () => {
  const ours = { verdict: 'broken', error: 'TypeError: our mistake' };

  test.each(['send', 'drop'] as const)('in a monitor, at a %s', async (type) => {
    expect(await run([failAt(type)])).toMatchObject(ours);
  });

  test("in a monitor's timer", async () => {
    expect(await run([(_, { after }) => after(1, fail)])).toMatchObject(ours);
  });

  test.each<[string, (story: Story) => unknown]>([
    ['observer', (story) => story.on('send', fail)],
    ['filter', (story) => story.world.intervene({ kind: 'block' }, { where: fail })],
    ['forger', (story) => story.world.intervene({ kind: 'tamper', change: fail })],
  ])("in a story's %s, which runs inside the program's call", async (_, prepare) => {
    expect(await run([], prepare)).toMatchObject(ours);
  });

  test('even if it is infinite recursion', async () => {
    const recurse = (): number => 1 + recurse();
    const { verdict } = await run([(event) => void (event.type === 'send' && recurse())]);
    expect(verdict).toBe('broken');
  });

  test('but not if the program has used up the stack', async () => {
    const recurse = (env: Env): void => (sendOnce(env), recurse(env));
    const { violation } = await run([() => {}], undefined, recurse);
    expect(violation).toMatchObject({ rule: 'no-throw', node: 'a' });
  });
});

test("a later monitor's violation for the same event takes precedence", async () => {
  const report: Look = (event, context) =>
    void (event.type === 'send' && context.report('form', 'a', 'It is null.', []));
  expect((await run([failAt('send'), report])).violation?.rule).toBe('form');
});

test("an error while naming a message doesn't affect the verdict", async () => {
  expect((await run([])).verdict).toBe('pass');
});

test("labels fall back to the raw value if they can't format it", () => {
  const labels = guardLabels({
    describe: fail,
    describeAnswer: (_, value) => `is ${value as string}`,
    describeProbe: () => undefined,
  });
  expect(labels.describe?.({ kind: 'rpc', method: 'Get', args: null })).toBe('Get null');
  expect(labels.describeAnswer?.('get', 1)).toBe('is 1');
  expect(labels.describeAnswer?.('get', { a: 1 })).toBe('{a: 1}');
  expect(labels.describeProbe?.('quiet', null)).toBeUndefined();
});

test("a view skips unreadable events, and reports a state that it can't show", () => {
  const { events } = new RecordedTrace().start('a').save('a', {}).start('a');
  const readCard = (view: typeof countingView) =>
    new ViewerState([{ name: '', events, eventCount: 0, digest: '' }], view).cards[0]?.card.summary;
  const follow: typeof countingView.follow = (state, event) =>
    event.type === 'start' ? countingView.follow(state, event) : fail();
  expect(readCard({ ...countingView, follow, createPainter: () => fail })).toBe('2 events');
  expect(readCard({ ...countingView, describeState: fail })).toContain('cannot be shown');
});
