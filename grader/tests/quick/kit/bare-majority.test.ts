import { expect, test } from 'vitest';
import { defaultMessageName, generateStorm, Recorder, Replayer } from '#harness';
import { followRun, restartAtAnyMoment, sleepThroughFaults } from '#kit/wide';
import { keepBareMajority } from '../../../kit/bare-majority.ts';
import { QuietPeriodTracker } from '../../../kit/quiet-period.ts';
import { Story } from '../../../kit/story.ts';
import { bootNode, TestRun } from '../../support/harness/worlds.ts';

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const NODES = [...SERVERS, 'client'];

const pinger = bootNode((env) => {
  env.net.receive(() => {});
  env.spawn('ping', async () => {
    for (; ; await env.sleep(50)) for (const to of NODES) if (to !== env.id) env.net.send(to, 1);
  });
});

function injectEndlessFaults(story: Story): void {
  const { nemesis, seed } = story;
  nemesis.schedulePlan(generateStorm(seed, { victims: SERVERS, until: 5000, down: [300, 900] }));
  nemesis.beginFaultWhen({ event: 'send', nth: 700 }, { kind: 'pause', node: 'client' }, 10);
  restartAtAnyMoment(followRun(story), { victims: SERVERS });
  story.on('deliver', ({ node }) => {
    if (story.dice.chance(0.02)) nemesis.isolate(node);
    if (story.dice.chance(0.02)) nemesis.drop({ to: node });
  });
}

test.each(['a/3', 'b/5', 'c/8'])('only a quiet majority stays connected: %s', async (seed) => {
  const run = new TestRun({ seed });
  const recorder = new Recorder(run.world, defaultMessageName);
  const story = new Story(run.world, {});
  const quiet = new QuietPeriodTracker(() => true);
  run.world.observe((event) => quiet.observe(event));
  const end = await run.story(async () => {
    run.start(Object.fromEntries(NODES.map((id) => [id, pinger])));
    injectEndlessFaults(story);
    await sleepThroughFaults(story, 1000);
    const stoppedAt = story.now();
    const { core, minority } = keepBareMajority(story, [SERVERS], ['n4']);
    await story.sleep(1500);
    expect(stoppedAt).toBeLessThan(1000);
    expect(core).toEqual(['n4', expect.any(String), expect.any(String)]);
    const heard = run.of('deliver').filter(({ at }) => at > stoppedAt + 1);
    expect(new Set(heard.map(({ from }) => from))).toEqual(new Set([...core, 'client']));
    expect(run.of('crash').filter(({ at }) => at >= stoppedAt)).toEqual([]);
    expect(quiet.since).toBe(stoppedAt);
    expect(NODES.filter((id) => quiet.minority.has(id))).toEqual(minority);
  });
  const { world } = new TestRun({ seed });
  void new Replayer(world, recorder.script, defaultMessageName, () => pinger);
  expect(await world.runScheduled()).toEqual(end);
});
