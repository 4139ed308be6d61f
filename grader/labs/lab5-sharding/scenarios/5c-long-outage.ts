import type { Millis } from '#harness';
import { crowdShard, defineScenario, parseStep, whilePaused, type ShardStory } from '#kit/lab5';
import { drawDuration } from '#kit/wide';

const GROUPS = ['g1', 'g2', 'g3'];
/** The steps that may be blocked. Only the first two can keep a shard from arriving. */
const STEPS = ['FreezeShard', 'InstallShard', 'DeleteShard', 'DeleteShard'];
/**
 * How long to wait between a group's last delete and its shutdown. This gives the controller time
 * to record that the group is no longer needed.
 */
const PAUSE: Millis = 3000;
const SEEDS = 19;
/** Long enough for a 300 ms timeout to expire more than a thousand times. */
const LONGEST_OUTAGE: Millis = 340_000;

const CASES = {
  total: { seeds: [1], every: SEEDS, name: 'a group and the directory are both down' },
  longest: { seeds: [SEEDS], every: SEEDS, name: 'a group is down for 340 seconds' },
};

export default defineScenario({
  steps: ['C2'],
  points: 1,
  title: 'a migration finishes even after a long outage of a group or the directory.',
  note: '19-sharding#controller-recovery',
  shape: 'swarm',
  seeds: SEEDS,
  cases: CASES,
  witnesses: { stopped: 'a migration was blocked at one of its steps' },
  async run(story) {
    const { dice, nemesis } = story;
    story.startCluster({ groups: GROUPS.length, controllers: 2 });
    story.startClients(['c1', 'c2']);
    await story.join(GROUPS);
    const keyOf = (group: string): string =>
      'abcdefgh'.charAt(story.map.newest.shards.indexOf(group));
    const [moving, staying] = [keyOf('g3'), keyOf('g1')];
    for (const client of ['c1', 'c2']) await story.append(client, { key: moving });
    const isPlanned = story.isCase(CASES.longest) || story.isCase(CASES.total);
    const method = dice.pick(isPlanned ? STEPS.slice(0, 2) : STEPS);
    const steps = nemesis.hold({ where: (message) => parseStep(message)?.method === method });
    const leave = { isAnswered: false };
    void story.world
      .invoke('k1', 'change', { leave: ['g3'] })
      .then(() => (leave.isAnswered = true));
    story.witness('stopped', await story.waitForProgress(() => steps.count > 0));
    const isCrowded = !isPlanned && dice.chance(0.25);
    if (isCrowded) await crowdShard(story, staying);
    steps.lift();
    steps.release();
    const restarts =
      !isCrowded && !story.isCase(CASES.total) && method !== 'DeleteShard' && dice.chance(0.35);
    if (restarts) nemesis.crash('k1', { for: 5000 });
    if (!isCrowded) await runOutage(story, method === 'InstallShard' ? ['g1', 'g2'] : ['g3']);
    const { num } = story.map.newest;
    const isOver = (): boolean => (restarts || leave.isAnswered) && story.map.isFinished(num);
    // A group may be shut down only after `change` has resolved.
    if ((await story.until(isOver, 20_000)) && leave.isAnswered) {
      await story.sleep(PAUSE);
      story.crash('g3');
    }
    await story.append('c2', { key: moving });
    await story.move(0, story.map.newest.shards[0] === 'g1' ? 'g2' : 'g1', 'k2');
    await story.append('c1', { key: moving });
  },
});

/** Takes down these groups, the directory, or both, for longer than a call's deadline. */
async function runOutage(story: ShardStory, groups: readonly string[]): Promise<void> {
  const both = [...groups, 's1'];
  const choices = story.isCase(CASES.total) ? [both] : [groups, groups, ['s1'], both, both];
  const nodes = story.isCase(CASES.longest) ? groups : story.dice.pick(choices);
  story.crash(...nodes);
  const outage = story.isCase(CASES.longest)
    ? LONGEST_OUTAGE
    : drawDuration(story.dice, 15_000, 120_000);
  await whilePaused(story, ['c1', 'c2'], () => story.sleep(outage));
  story.restart(...nodes);
}
