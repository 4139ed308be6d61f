import { defineScenario, setUpReplicas, untilConverged } from '#kit/lab6';
import { OVER_256, restartAgainAndAgain } from '#kit/wide';

const CASES = {
  manyRestarts: { seeds: [2], every: 10, name: 'a replica restarts 260 times' },
};

export default defineScenario({
  steps: ['A3'],
  points: 3,
  title: 'a restarted replica still has the writes it confirmed or showed, and forwards them.',
  note: '25-gossip#crashes-and-durability',
  shape: 'story',
  cases: CASES,
  witnesses: { passedOn: 'an add reached a replica while its origin was down' },
  async run(story) {
    const { nemesis } = story;
    const [a, b, c] = await setUpReplicas(story, { replicas: 3 });
    await story.add(b, 'basket', 'tea');
    await story.untilShown(a, 'basket', 'tea');
    const isolation = nemesis.isolate(a);
    if (story.isCase(CASES.manyRestarts)) await restartAgainAndAgain(story, a, OVER_256);
    // An add after a restart must not reuse the ID of an earlier add.
    for (const item of ['jam', 'egg', 'oil']) {
      await story.restart(a);
      await story.read(a, 'basket');
      await story.add(a, 'basket', item);
      await story.read(a, 'basket');
    }
    await story.restart(a);
    const absence = nemesis.isolate(c);
    isolation.end();
    await story.untilShown(b, 'basket', 'oil');
    // After this, c can receive the adds only if b saved them to disk.
    nemesis.crash(a);
    await story.restart(b);
    absence.end();
    await untilConverged(story);
    story.witness('passedOn', await story.isShown(c, 'basket', 'oil'));
  },
});
