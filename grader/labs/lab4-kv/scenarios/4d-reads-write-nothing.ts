import { defineScenario, varyClusterSize } from '#kit/lab4';
import { repeatInBatches } from '#kit/wide';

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
    const ask = () => story.askGet('c2', leader);
    const { read, together } = story.vary('reads', [
      { read: ask, together: 1 },
      { read: () => story.get('c2'), together: 1 },
      { read: ask, together: 5 },
    ]);
    let answered = 0;
    await repeatInBatches(50, together, async () => {
      if ((await read())?.status === 'ok') answered++;
    });
    story.witness('answered', answered === 50);
  },
});
