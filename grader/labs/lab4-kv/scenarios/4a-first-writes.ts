import type { NodeId } from '#harness';
import { defineScenario, varyClusterSize, type KvStory } from '#kit/lab4';

/**
 * Peeks at a key right after the leader has applied a put, and again after the reply. The two
 * differ if the server leaves commands in a queue, which would fail later scenarios less clearly.
 */
async function peekDuringPut(story: KvStory, leader: NodeId): Promise<void> {
  const [key = ''] = story.usedKeys;
  const peek = () => story.world.invoke(leader, 'peek', key);
  const before = story.lastApplied(leader);
  const put = story.askPut('c1', leader);
  await story.until(() => story.lastApplied(leader) > before, 2000);
  // A task that is woken by a signal, or by a sleep of 0 ms, runs before this.
  await story.sleep(0.01);
  await peek();
  await put;
  await peek();
}

export default defineScenario({
  steps: ['A2'],
  points: 3,
  title: 'a client can read what another client has written.',
  note: '18-replicated-kv#wait-for-the-log',
  shape: 'story',
  witnesses: { leader: 'the leader executed three requests' },
  async run(story) {
    story.allowSlowReplies();
    story.startServers(varyClusterSize(story));
    story.startClients(['c1', 'c2']);
    story.world.declareCalm();
    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    const replies = [
      await story.askPut('c1', leader),
      await story.askAppend('c2', leader),
      await story.askGet('c1', leader),
    ];
    story.witness(
      'leader',
      replies.every((reply) => reply?.status === 'ok'),
    );
    await peekDuringPut(story, leader);
    const [follower = ''] = story.otherServers(leader);
    // The follower may either reject the request or forward it.
    await story.askPut('c2', follower);
    await story.askGet('c2', leader);
  },
});
