import type { Millis } from '#harness';
import { CROWD } from '#kit/lab4';
import { defineScenario, type ShardStory } from '#kit/lab5';
import { drawDuration, OVER_256 } from '#kit/wide';

async function missHundreds(story: ShardStory): Promise<void> {
  for (let i = 0; i < OVER_256; i++) await story.move(0, i % 2 === 0 ? 'g3' : 'g4', 'k2');
  await story.leave(['g1'], 'k2');
  // Reading so many configurations may take longer than the 6-second progress limit. Start a
  // harmless fault, because the limit doesn't apply during faults.
  story.nemesis.beginFault({ kind: 'slow-disk', node: 's1', factor: 2 });
  await story.join(['g1'], 'k1');
  // Give k1 as much time to read the configurations as k2 took to write them.
  await story.until(() => 'g1' in story.map.newest.groups, story.now());
}

const CASES = {
  manyChanges: { seeds: [2], every: 10, name: 'a controller misses 260 configurations' },
  longOutage: { seeds: [3], every: 10, name: 'a controller is cut off for 65 seconds' },
};

export default defineScenario({
  steps: ['A3'],
  points: 2,
  title: 'a controller that has missed configurations continues from the newest one.',
  note: '19-sharding#write-once-configurations',
  shape: 'story',
  cases: CASES,
  witnesses: { missed: 'a different controller wrote three configurations' },
  async run(story) {
    story.startCluster({ groups: 4, controllers: 2, areStandIns: true });
    const known = await story.join(['g1', 'g2'], 'k1');
    await story.join(['g3'], 'k2');
    await story.leave(['g2'], 'k2');
    const newest = await story.join(['g4'], 'k2');
    story.witness('missed', newest >= known + 3);
    // According to k1's stale map, g2 has already joined.
    await story.join(['g2'], 'k1');
    await story.leave(['g2'], 'k2');
    // Have k1 add g2 again, but this time make its first read of the map return `unknown`.
    if (story.isCase(CASES.longOutage)) await joinWhileCutOff(story, 65_000);
    else if (story.dice.chance(0.75))
      await joinWhileCutOff(story, drawDuration(story.dice, 10_500, 22_000));
    else await joinAfterEviction(story);
    if (story.isCase(CASES.manyChanges)) await missHundreds(story);
  },
});

async function joinWhileCutOff(story: ShardStory, outage: Millis): Promise<void> {
  const cut = story.nemesis.isolate('k1');
  const join = story.join(['g2'], 'k1');
  await story.sleep(outage);
  cut.end();
  await join;
}

/** Evicts k1's directory session before the join: k2 opens a new session after each restart. */
async function joinAfterEviction(story: ShardStory): Promise<void> {
  for (let i = 0; i < CROWD; i++) {
    story.crash('k2');
    story.restart('k2');
    await story.join(['g1'], 'k2');
  }
  await story.join(['g2'], 'k1');
}
