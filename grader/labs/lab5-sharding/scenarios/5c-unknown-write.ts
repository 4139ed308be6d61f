import { defineScenario, matchWrites } from '#kit/lab5';

export default defineScenario({
  steps: ['C2'],
  points: 1,
  title: 'a controller moves the shards even if its own `cas` took effect but returned `unknown`.',
  note: '19-sharding#write-once-configurations',
  shape: 'story',
  seeds: 2,
  witnesses: { lost: "the replies to a controller's writes were lost for 11 seconds" },
  async run(story) {
    story.startCluster({ groups: 2 });
    story.startClients(['c1']);
    await story.join(['g1']);
    await story.put('c1');
    const lost = story.nemesis.drop(matchWrites('k1', 'answered'));
    const join = story.join(['g2']);
    await story.waitForProgress(() => lost.count > 0);
    // This outlasts the default 10-second deadline of the controller's clerk.
    await story.sleep(11_000);
    story.witness('lost', lost.count > 0);
    story.nemesis.endAllFaults();
    await join;
  },
});
