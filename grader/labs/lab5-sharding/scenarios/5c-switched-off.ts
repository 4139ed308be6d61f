import type { Millis } from '#harness';
import { defineScenario, matchSteps, parseStep, type ShardStory } from '#kit/lab5';

/** After a group has deleted its last shard: time to note that it is not needed any more. */
const PAUSE: Millis = 500;

/** Has k1 take a group out of the map, and switches it off when its shards have moved. */
async function switchOff(story: ShardStory, group: string): Promise<void> {
  const num = await story.changeMap({ leave: [group] });
  await story.waitForProgress(() => story.map.isFinished(num));
  await story.sleep(PAUSE);
  story.witness('left', story.map.isFinished(num));
  story.crash(group);
}

/** A controller crashes when it has frozen shard 0: the next change begins with finishing this. */
async function leaveHalfMoved(story: ShardStory, controller: string): Promise<void> {
  const lost = story.nemesis.drop(matchSteps('InstallShard', { from: controller }));
  const [owner] = story.map.newest.shards;
  void story.changeMap({ move: 0, to: owner === 'g1' ? 'g2' : 'g1' }, controller);
  await story.waitForProgress(() => lost.count > 0);
  story.crash(controller);
  lost.lift();
  story.restart(controller);
}

/** Pauses a controller when it sends its first step. Some never send any. */
function pauseAtStep(story: ShardStory, controller: string): { isPaused(): boolean; end(): void } {
  let fault: { end(): void } | undefined;
  story.on('send', ({ node, message }) => {
    if (node === controller && parseStep(message)) fault ??= story.nemesis.pause(controller);
  });
  return { isPaused: () => fault !== undefined, end: () => fault?.end() };
}

export default defineScenario({
  steps: ['C2'],
  points: 2,
  title: 'clients keep working after a group has left and been shut down.',
  note: '19-sharding#who-is-still-needed',
  shape: 'story',
  witnesses: { left: 'a group was shut down after its shards had moved' },
  async run(story) {
    story.startCluster({ groups: 4, controllers: 3 });
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2', 'g3', 'g4']);
    await story.append('c1');
    // c2 knows g4 as the owner of this key, and nobody there will tell it that its map is old.
    const key = 'abcdefgh'.charAt(story.map.newest.shards.indexOf('g4'));
    await story.append('c2', { key });
    await leaveHalfMoved(story, 'k2');
    await switchOff(story, 'g4');
    await story.append('c2', { key });
    await story.move(0, 'g1', 'k2');
    await story.move(0, 'g2', 'k2');
    // k3 finds the moves of k1 half done, and goes on with them when their group is gone.
    const pause = pauseAtStep(story, 'k3');
    const late = story.nemesis.hold(matchSteps('InstallShard', { from: 'k1' }));
    const left = switchOff(story, 'g3');
    await story.waitForProgress(() => !('g3' in story.map.newest.groups));
    const moved = story.move(0, 'g1', 'k3');
    await story.until(() => pause.isPaused(), 4000);
    late.lift();
    late.release();
    await left;
    pause.end();
    await moved;
    await Promise.all([story.append('c1'), story.append('c2')]);
  },
});
