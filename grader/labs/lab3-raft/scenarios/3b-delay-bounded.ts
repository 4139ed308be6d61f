import {
  disruptLeadersUntil,
  planLateDatagrams,
  defineScenario,
  messageTerm,
  replaceLeader,
  startTraffic,
  witnessApplied,
} from '#kit/lab3';

const BUSY = 1300;

export default defineScenario({
  steps: ['B3', 'B4'],
  points: 1,
  title: 'a few messages that arrive very late do no harm.',
  note: '12-raft-log#stale-messages',
  shape: 'swarm',
  witnesses: {
    stale: 'a message from an older term arrived after one from a newer term',
    applied: 'all servers applied ten commands',
  },
  async run(story) {
    const { dice, nemesis } = story;
    const newest = new Map<string, number>();
    story.on('deliver', ({ node, message }) => {
      const [term, before] = [messageTerm(message) ?? 0, newest.get(node) ?? 0];
      story.witness('stale', term < before);
      newest.set(node, Math.max(term, before));
    });
    const nodes = story.startServers(3);
    nemesis.schedulePlan(planLateDatagrams(dice, nodes, BUSY));
    const clients = startTraffic(story, { gap: dice.between(50, 150) });
    await disruptLeadersUntil(story, BUSY);
    clients.stop();
    // With long election timeouts, the faults may all have been too short to cause an election.
    if (story.highestTerm() === 1) await replaceLeader(story);
    witnessApplied(story, 'applied', 10);
  },
});
