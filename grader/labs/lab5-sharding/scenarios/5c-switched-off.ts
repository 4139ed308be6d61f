import type { Millis } from '#harness';
import { defineScenario, matchSteps, parseStep, type ShardStory } from '#kit/lab5';

/**
 * How long to wait between a group's last delete and its shutdown. This gives the controller time
 * to record that the group is no longer needed.
 */
const PAUSE: Millis = 500;

/** Has k1 remove a group from the map, and shuts the group down once its shards have moved. */
async function switchOff(story: ShardStory, group: string): Promise<void> {
  const num = await story.changeMap({ leave: [group] });
  await story.waitForProgress(() => story.map.isFinished(num));
  await story.sleep(PAUSE);
  story.witness('left', story.map.isFinished(num));
  story.crash(group);
}

/** Restarts a controller after it freezes shard 0, leaving the migration unfinished. */
async function leaveHalfMoved(story: ShardStory, controller: string): Promise<void> {
  const lost = story.nemesis.drop(matchSteps('InstallShard', { from: controller }));
  const [owner] = story.map.newest.shards;
  void story.changeMap({ move: 0, to: owner === 'g1' ? 'g2' : 'g1' }, controller);
  await story.waitForProgress(() => lost.count > 0);
  story.crash(controller);
  lost.lift();
  story.restart(controller);
}

type Stall = { isStalled(): boolean; end(): void };

/**
 * Pauses a controller when it sends its first migration request. This may never happen, since some
 * designs have the groups migrate shards themselves.
 */
function pauseAtStep(story: ShardStory, controller: string): Stall {
  let fault: { end(): void } | undefined;
  story.on('send', ({ node, message }) => {
    if (node === controller && parseStep(message)) fault ??= story.nemesis.pause(controller);
  });
  return { isStalled: () => fault !== undefined, end: () => fault?.end() };
}

/** Drops a controller's migration requests. It has stalled once it must have retried one. */
function dropSteps(story: ShardStory, controller: string): Stall {
  const lost = story.nemesis.drop({ from: controller, where: (message) => !!parseStep(message) });
  return { isStalled: () => lost.count > 4, end: () => lost.lift() };
}

const CASES = {
  lostSteps: {
    seeds: [3],
    every: 3,
    shuffle: 'stall',
    name: "a controller's migration requests are lost",
  },
};

export default defineScenario({
  steps: ['C2'],
  points: 2,
  title: 'clients and controllers keep working after a group has left and been shut down.',
  note: '19-sharding#shutting-down-a-group',
  shape: 'story',
  cases: CASES,
  witnesses: { left: 'a group was shut down after its shards had moved' },
  async run(story) {
    story.startCluster({ groups: 4, controllers: 3 });
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2', 'g3', 'g4']);
    await story.append('c1');
    // c2 caches g4 as this key's owner. Once g4 is shut down, c2 won't get a wrong-group reply.
    const key = 'abcdefgh'.charAt(story.map.newest.shards.indexOf('g4'));
    await story.append('c2', { key });
    await leaveHalfMoved(story, 'k2');
    await switchOff(story, 'g4');
    await story.append('c2', { key });
    await story.move(0, 'g1', 'k2');
    await story.move(0, 'g2', 'k2');
    // k3 picks up k1's unfinished migrations, stalls, and resumes after g3 has been shut down.
    const stall = story.isCase(CASES.lostSteps) ? dropSteps(story, 'k3') : pauseAtStep(story, 'k3');
    const late = story.nemesis.hold(matchSteps('InstallShard', { from: 'k1' }));
    const left = switchOff(story, 'g3');
    await story.waitForProgress(() => !('g3' in story.map.newest.groups));
    const moved = story.move(0, 'g1', 'k3');
    await story.until(() => stall.isStalled(), 4000);
    late.lift();
    late.release();
    await left;
    stall.end();
    await moved;
    await Promise.all([story.append('c1'), story.append('c2')]);
  },
});
