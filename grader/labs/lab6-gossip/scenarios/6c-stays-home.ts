import { defineScenario } from '#kit/lab6';

/** A run may have 200 writes. This leaves two for the final check. */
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
    // Use a different key for each write, so that a token that lists keys exceeds the size limit.
    for (let i = 1; i <= WRITES; i++) {
      if ((await story.put(a, `r${i}`, 'x', i % 10 === 0 ? 'bob' : 'alice')) === 'done')
        confirmed++;
      if (i % (WRITES / 2) === 0) await story.restart(a);
    }
    story.witness('served', confirmed === WRITES);
    // Despite the size limit, the token must cover both the session's first write and its last.
    for (const key of ['r1', `r${WRITES - 1}`]) await story.read(b, key, 'alice');
    story.nemesis.endAllFaults();
    await story.sleep(31_000);
    await story.read(b, 'r1', 'alice');
    // No other scenario limits token size, so also check growth from reads and switching replicas.
    for (let i = 1; i <= WRITES; i++) await story.read(story.dice.pick(replicas), `r${i}`, 'carol');
  },
});
