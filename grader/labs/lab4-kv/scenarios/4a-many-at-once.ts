import { createSplitPuts, defineScenario, varyClusterSize, type KvStory } from '#kit/lab4';
import { OVER_256 } from '#kit/wide';

const REQUESTS = 20;

/** Sends the case's puts, if it has any, all at once. */
async function sendBurst(story: KvStory, leader: string): Promise<void> {
  const many = Array.from({ length: story.isCase(CASES.manyPuts) ? OVER_256 : 0 }, (_, i) => {
    return { op: 'put', key: `k${i % 65}`, value: story.nextValue() } as const;
  });
  const puts = story.isCase(CASES.similarPuts) ? createSplitPuts() : many;
  await Promise.all(puts.map((put) => story.ask('c1', leader, put, 3000)));
}

const CASES = {
  manyPuts: { seeds: [2], every: 10, name: '260 puts are pending at once' },
  similarPuts: { seeds: [3], every: 10, name: 'different puts look equal when joined' },
};

export default defineScenario({
  steps: ['A2'],
  points: 2,
  title: 'concurrent requests each get their own result, however many or similar they are.',
  note: '18-replicated-kv#wait-for-the-log',
  shape: 'story',
  cases: CASES,
  witnesses: { together: 'twenty requests were pending at the same time' },
  async run(story) {
    story.allowSlowReplies();
    story.startServers(varyClusterSize(story));
    story.startClients(['c1', 'c2']);
    story.world.declareCalm();
    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    await story.askPut('c1', leader);
    let open = 0;
    const ask = async (client: string): Promise<void> => {
      story.witness('together', ++open === REQUESTS);
      await story.askAppend(client, leader);
      open--;
    };
    await Promise.all(Array.from({ length: REQUESTS }, (_, i) => ask(i % 2 === 0 ? 'c1' : 'c2')));
    await story.askGet('c1', leader);
    await sendBurst(story, story.leader() ?? leader);
  },
});
