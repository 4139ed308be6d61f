import { defineScenario, varyClusterSize } from '#kit/lab4';
import { repeatInBatches } from '#kit/wide';

const CASES = {
  clerk: { seeds: [2], every: 3, shuffle: 'reads', name: 'a clerk makes the reads' },
  concurrent: { seeds: [3], every: 3, shuffle: 'reads', name: 'five reads are pending at a time' },
};

export default defineScenario({
  steps: ['D1'],
  points: 3,
  title: 'fifty reads add nothing to the log.',
  note: '18-replicated-kv#read-index',
  cites: 'Ongaro, dissertation, §6.4',
  shape: 'story',
  extraRules: ['reads-write-nothing'],
  cases: CASES,
  witnesses: { answered: 'the leader answered fifty reads' },
  async run(story) {
    story.allowSlowReplies();
    story.startReadIndexServers(varyClusterSize(story));
    story.startClients(['c1', 'c2']);
    story.world.declareCalm();
    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    await story.askPut('c1', leader);
    const read = () => (story.isCase(CASES.clerk) ? story.get('c2') : story.askGet('c2', leader));
    const together = story.isCase(CASES.concurrent) ? 5 : 1;
    let answered = 0;
    await repeatInBatches(50, together, async () => {
      if ((await read())?.status === 'ok') answered++;
    });
    story.witness('answered', answered === 50);
  },
});
