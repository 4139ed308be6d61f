import { createSplitPuts, defineScenario, varyClusterSize, type KvStory } from '#kit/lab4';
import { OVER_256, isNthSeed } from '#kit/wide';

const REQUESTS = 20;

/**
 * On seed 2, sends hundreds of concurrent puts. On seed 3, sends puts that look identical if a
 * program joins the key and value into one string.
 */
async function sendBurst(story: KvStory, leader: string): Promise<void> {
  const many = Array.from({ length: isNthSeed(story, 2) ? OVER_256 : 0 }, (_, i) => {
    return { op: 'put', key: `k${i % 65}`, value: story.nextValue() } as const;
  });
  const puts = isNthSeed(story, 3) ? createSplitPuts() : many;
  await Promise.all(puts.map((put) => story.ask('c1', leader, put, 3000)));
}

export default defineScenario({
  steps: ['A2'],
  points: 2,
  title: 'concurrent requests each get their own result, however many or similar they are.',
  note: '18-replicated-kv#wait-for-the-log',
  shape: 'story',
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
