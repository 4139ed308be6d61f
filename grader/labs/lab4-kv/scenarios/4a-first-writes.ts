import { defineScenario, varyClusterSize } from '#kit/lab4';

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
    const [follower = ''] = story.otherServers(leader);
    // The follower may either reject the request or forward it.
    await story.askPut('c2', follower);
    await story.askGet('c2', leader);
  },
});
