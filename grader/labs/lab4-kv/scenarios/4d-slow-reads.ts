import { crashMinority, defineScenario, restartRunning, varyLatency } from '#kit/lab4';

export default defineScenario({
  steps: ['D2'],
  points: 0,
  title: 'every running server answers reads on a slow network, with a minority down.',
  note: '18-replicated-kv#follower-reads',
  shape: 'story',
  witnesses: { answered: 'a follower of a new leader answered a read' },
  async run(story) {
    story.allowSlowReplies();
    story.startReadIndexServers(story.vary('cluster size', [3, 5, 2, 4, 5]));
    story.startClients(['c1']);
    varyLatency(story);
    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    // This follower misses some writes, and is then needed for a majority.
    const [behind = ''] = story.serverIds.length > 2 ? story.followers() : [];
    story.crash(behind);
    const writes = story.vary('backlog', [1, 25, 40]);
    await Promise.all(Array.from({ length: writes }, () => story.askPut('c1', leader)));
    if (behind) story.restart(behind);
    for (const disturb of [async () => crashMinority(story, behind), () => restartRunning(story)]) {
      await disturb();
      await story.waitForLeader();
      await story.sleep(501);
      const replies = await Promise.all(story.followers().map((id) => story.askGet('c1', id)));
      if (replies.some((reply) => reply?.status === 'ok')) story.witness('answered');
    }
  },
});
