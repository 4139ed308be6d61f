import { defineScenario, matchClientReplies, varyClusterSize, type KvStory } from '#kit/lab4';

export default defineScenario({
  steps: ['B2'],
  points: 4,
  title: 'no client ID or sequence number is reused, even after a restart or a timeout.',
  note: '18-replicated-kv#client-ids-and-sequence-numbers',
  shape: 'story',
  witnesses: { restarted: 'a clerk wrote after its node had restarted' },
  async run(story) {
    story.startServers(varyClusterSize(story));
    story.startClients(['c1'], 2);
    story.startClients(['c2']);
    await story.waitForLeader();
    const writeTwice = async (): Promise<void> => {
      const both = [0, 1].map(async (clerk) => {
        for (let i = 0; i < 3; i++) await story.append('c1', { clerk });
      });
      await Promise.all(both);
    };
    await writeTwice();
    story.crash('c1');
    await story.sleep(20);
    story.restart('c1');
    await story.sleep(20);
    await writeTwice();
    story.witness('restarted');
    // A call that returns `unknown` may still have been executed, so the clerk must use a new
    // sequence number for its next call.
    const lostReplies = story.nemesis.drop(matchClientReplies({ to: 'c2' }));
    await story.put('c2', { within: 400 });
    lostReplies.lift();
    await story.put('c2');
    if (story.serverIds.length > 2) await retryAfterUnknown(story);
  },
});

/** Has a deposed leader reply `unknown` to c2, whose retry must keep its sequence number. */
async function retryAfterUnknown(story: KvStory): Promise<void> {
  const old = await story.waitForLeader();
  if (old === undefined) return;
  const others = story.otherServers(old);
  const cut = story.nemesis.partition([old], others);
  await story.waitForLeader({ among: others, above: story.leaderTerm() });
  // Use a cas that fails, because before step B3 a retried write may be executed twice.
  const call = story.cas('c2', 'other');
  await story.sleep(20);
  cut.end();
  await call;
}
