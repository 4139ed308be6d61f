import { defineScenario, varyClusterSize } from '#kit/lab4';

const WRITES = 6;

export default defineScenario({
  steps: ['A2', 'A3'],
  points: 2,
  title: 'a new request never gets the result of an old log entry.',
  note: '18-replicated-kv#when-the-leader-changes',
  shape: 'story',
  witnesses: { again: 'a former leader was reelected after a restart and received requests' },
  async run(story) {
    story.allowSlowReplies();
    const servers = story.startServers(varyClusterSize(story));
    story.startClients(['c1', 'c2']);
    if (!(await story.makeLeader('n1'))) return;
    for (let i = 0; i < WRITES; i++) await story.askAppend('c1', 'n1');
    story.crash(...servers);
    await story.sleep(20);
    story.restart(...servers);
    if (!(await story.makeLeader('n1'))) return;
    // When the first new entry commits, n1 also replays the entries from before the restart. It
    // must not use their results to answer the requests below.
    story.witness('again');
    await Promise.all([story.askAppend('c2', 'n1'), story.askGet('c1', 'n1')]);
    await story.askAppend('c2', 'n1');
  },
});
