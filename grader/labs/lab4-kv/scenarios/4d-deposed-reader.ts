import { defineScenario } from '#kit/lab4';

export default defineScenario({
  steps: ['D1'],
  points: 3,
  title: 'a deposed leader does not answer reads from its own copy.',
  note: '18-replicated-kv#read-index',
  cites: 'Ongaro, dissertation, §6.4',
  shape: 'story',
  witnesses: { asked: 'the deposed leader received a read after a newer write was confirmed' },
  async run(story) {
    const { dice, nemesis } = story;
    story.allowSlowReplies();
    story.startReadIndexServers(3);
    story.startClients(['c1', 'c2']);
    if (!(await story.makeLeader('n1'))) return;
    await story.askPut('c1', 'n1');
    await story.askGet('c1', 'n1');
    const cut = nemesis.partition(['n1'], ['n2', 'n3']);
    const next = await story.waitForLeader({ among: ['n2', 'n3'], above: story.leaderTerm() });
    if (next === undefined) return;
    const written = await story.askPut('c2', next);
    story.witness('asked', written?.status === 'ok');
    const read = story.askGet('c1', 'n1');
    // Vary how long the read waits before n1 learns of the new leader.
    await story.waitForRequests(dice.between(0, 900));
    cut.end();
    await read;
  },
});
