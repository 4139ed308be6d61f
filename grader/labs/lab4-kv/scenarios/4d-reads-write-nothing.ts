import { defineScenario, varyClusterSize } from '#kit/lab4';

export default defineScenario({
  steps: ['D1'],
  points: 3,
  title: 'fifty reads add nothing to the log.',
  note: '18-replicated-kv#read-index',
  cites: 'Ongaro, dissertation, §6.4',
  shape: 'story',
  extraRules: ['reads-write-nothing'],
  witnesses: { answered: 'the leader answered fifty reads' },
  async run(story) {
    story.allowSlowReplies();
    story.startReadIndexServers(varyClusterSize(story));
    story.startClients(['c1', 'c2']);
    story.world.declareCalm();
    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    await story.askPut('c1', leader);
    let answered = 0;
    for (let i = 0; i < 50; i++)
      if ((await story.askGet('c2', leader))?.status === 'ok') answered++;
    story.witness('answered', answered === 50);
  },
});
