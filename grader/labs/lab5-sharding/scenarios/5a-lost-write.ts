import { defineScenario, matchWrites } from '#kit/lab5';

const CASES = {
  replies: { seeds: [2], every: 2, name: 'the writes take effect, but their replies are lost' },
};

export default defineScenario({
  steps: ['A3'],
  points: 3,
  title: 'a controller confirms only changes that are in the directory.',
  note: '19-sharding#write-once-configurations',
  shape: 'story',
  cases: CASES,
  witnesses: { lost: "one controller's writes, or their replies, were lost for 11 seconds" },
  async run(story) {
    story.startCluster({ groups: 3, controllers: 2, areStandIns: true });
    await story.join(['g1'], 'k1');
    const what = story.isCase(CASES.replies) ? 'answered' : 'asked';
    const lost = story.nemesis.drop(matchWrites('k1', what));
    const change = story.join(['g2'], 'k1');
    await story.waitForProgress(() => lost.count > 0);
    await story.join(['g3'], 'k2');
    // This outlasts the default 10-second deadline of the controller's clerk.
    await story.sleep(11_000);
    story.witness('lost', lost.count > 0);
    lost.lift();
    await change;
  },
});
