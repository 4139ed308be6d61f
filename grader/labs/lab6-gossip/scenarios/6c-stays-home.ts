import { defineScenario } from '#kit/lab6';

/** The final check makes the last two of the 200 writes that a run may have. */
const WRITES = 198;

export default defineScenario({
  steps: ['C1'],
  points: 4,
  title: 'an isolated replica keeps serving its own sessions, and their tokens stay small.',
  note: '26-merging#tokens',
  shape: 'story',
  witnesses: { served: 'the isolated replica confirmed all writes' },
  seeds: 3,
  extraRules: ['within-budget'],
  async run(story) {
    const replicas = story.startReplicas(3);
    const [a, b] = replicas;
    story.nemesis.isolate(a);
    let confirmed = 0;
    // Each write has a key of its own, so a token cannot list the keys either.
    for (let i = 1; i <= WRITES; i++) {
      if ((await story.put(a, `r${i}`, 'x', i % 10 === 0 ? 'bob' : 'alice')) === 'done')
        confirmed++;
      if (i % (WRITES / 2) === 0) await story.restart(a);
    }
    story.witness('served', confirmed === WRITES);
    // However small the token is, it stands for the first write and for the last.
    for (const key of ['r1', `r${WRITES - 1}`]) await story.read(b, key, 'alice');
    story.nemesis.endAllFaults();
    await story.sleep(31_000);
    await story.read(b, 'r1', 'alice');
    // Only this scenario limits tokens, so they must not grow with reads or moves here either.
    for (let i = 1; i <= WRITES; i++) await story.read(story.dice.pick(replicas), `r${i}`, 'carol');
  },
});
