import { defineScenario, type GossipStory } from '#kit/lab6';
import type { Change } from '../../../../labs/lab6-gossip/types.ts';

/** A run may have 200 writes. This leaves two for the final check. */
const WRITES = 198;

/**
 * Names the key of the ith write. The keys differ, so that a token that lists them is too large.
 * One of them takes 1,200 bytes as JSON, so a token can't always carry even a single write.
 */
const keyOf = (i: number): string => (i === 55 ? '\u0001'.repeat(200) : `r${i}`);

/** The ith write of a run, for each data type. Each remove follows the add that it supersedes. */
const WORKLOADS = {
  register: (i) => ({ kind: 'put', key: keyOf(i), value: 'x' }),
  counter: (i) => ({ kind: 'increment', key: keyOf(i), by: i }),
  cart: (i) => {
    const kind = i % 2 === 0 ? 'remove' : 'add';
    const pair = kind === 'add' ? i : i - 1;
    return { kind, key: keyOf(pair), value: `item number ${pair}` };
  },
} as const satisfies Record<string, (i: number) => Change>;

function pickWorkload(story: GossipStory): (i: number) => Change {
  if (story.isCase(CASES.counter)) return WORKLOADS.counter;
  return story.isCase(CASES.cart) ? WORKLOADS.cart : WORKLOADS.register;
}

const CASES = {
  counter: { seeds: [2], every: 3, shuffle: 'data type', name: 'the sessions increment counters' },
  cart: { seeds: [3], every: 3, shuffle: 'data type', name: 'the sessions add and remove items' },
};

export default defineScenario({
  steps: ['C1'],
  points: 4,
  title: 'an isolated replica keeps serving its own sessions, and their tokens stay small.',
  note: '26-merging#session-tokens',
  shape: 'story',
  cases: CASES,
  witnesses: { served: 'the isolated replica confirmed all writes' },
  seeds: 3,
  extraRules: ['within-budget'],
  async run(story) {
    const changeOf = pickWorkload(story);
    const replicas = story.startReplicas(story.vary('replicas', [3, 3, 5]));
    const [a, b] = replicas;
    story.nemesis.isolate(a);
    let confirmed = 0;
    for (let i = 1; i <= WRITES; i++) {
      if ((await story.write(a, changeOf(i), i % 10 === 0 ? 'bob' : 'alice')) === 'done')
        confirmed++;
      if (i % (WRITES / 2) === 0) await story.restart(a);
    }
    story.witness('served', confirmed === WRITES);
    // Despite the size limit, the token must cover both the session's first write and its last.
    for (const key of ['r1', `r${WRITES - 1}`]) await story.read(b, key, 'alice');
    story.nemesis.endAllFaults();
    await story.sleep(31_000);
    await story.read(b, 'r1', 'alice');
    // Reads and switching replicas can also make a token grow.
    for (const query of story.queries) await story.read(story.dice.pick(replicas), query, 'carol');
  },
});
