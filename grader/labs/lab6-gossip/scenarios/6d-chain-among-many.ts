import { defineScenario, waitInSlowChain } from '#kit/lab6';

const CASES = {
  consecutive: {
    seeds: [1, 2],
    every: 4,
    shuffle: 'consecutive',
    name: "the chain's replicas have consecutive IDs",
  },
  restarts: { seeds: [2, 3], every: 3, shuffle: 'restarts', name: "the chain's replicas restart" },
};

export default defineScenario({
  steps: ['D2'],
  earlierStep: 'A2',
  points: 0,
  title: 'adds cross a chain of five replicas in 30 s, even if the store has up to 20 others.',
  note: '25-gossip#anti-entropy',
  shape: 'story',
  cases: CASES,
  witnesses: { crossed: 'an add reached the other end of the chain' },
  seeds: 4,
  finalCheck: { skip: 'the other scenarios of part D already run it with 25 replicas' },
  async run(story) {
    const { dice, nemesis } = story;
    const shuffled = story.startReplicas(story.vary('replicas', [25, 25, dice.integer(6, 24), 25]));
    // Consecutive IDs are the worst case for replicas that contact their peers in the same order.
    const start = story.vary('first replica', [1, 0, dice.integer(0, shuffled.length - 5)]);
    const isConsecutive = story.isCase(CASES.consecutive);
    const chain = (isConsecutive ? story.replicas : shuffled).slice(start, start + 5);
    const [first = '', last = ''] = [chain[0], chain.at(-1)];
    for (const node of shuffled.filter((one) => !chain.includes(one))) nemesis.crash(node);
    for (const node of chain) nemesis.isolate(node);
    // A backlog needs many datagrams, because each of these characters takes 6 bytes as JSON.
    const backlog = story.vary('backlog', [0, 598, 0, 50, 0]);
    for (let i = 0; i < backlog; i++)
      await story.add(i % 2 ? last : first, `cart${i % 40}`, `item${i}`.padEnd(200, '\u0001'));
    await story.add(first, 'basket', 'tea');
    await story.add(last, 'basket', 'jam');
    // Restarts erase the outboxes, and shift the replicas' timers against each other.
    for (const node of story.isCase(CASES.restarts) ? dice.shuffled(chain) : []) {
      await story.sleep(dice.between(0, 3000));
      await story.restart(node);
    }
    await story.sleep(dice.between(0, 12_000));
    await waitInSlowChain(story, chain);
    await story.readEverywhere();
    story.witness('crossed', await story.isShown(last, 'basket', 'tea'));
  },
});
