import { generateSwarm } from '#harness';
import {
  disruptLeadersUntil,
  allKindsExcept,
  drawBadNetwork,
  defineScenario,
  messageTerm,
  drawClusterSize,
  startWideTraffic,
  reachAgreement,
  waitsForWitnesses,
  witnessApplied,
} from '#kit/lab3';
import { sleepThroughFaults } from '#kit/wide';

const BUSY = 1400;
const KINDS = allKindsExcept('crash');

export default defineScenario({
  steps: ['B3', 'B4'],
  points: 1,
  title: 'without crashes, all servers apply the same commands.',
  note: '12-raft-log#log-replication',
  cites: 'Raft, Figure 3',
  shape: 'swarm',
  witnesses: {
    terms: 'servers sent messages in two different terms',
    applied: 'all servers applied ten commands',
  },
  async run(story) {
    const { dice, nemesis } = story;
    const terms = new Set<number | undefined>();
    story.on('send', ({ message }) => {
      terms.add(messageTerm(message));
      story.witness('terms', terms.size > 1);
    });
    const nodes = story.startServers(drawClusterSize(dice));
    nemesis.setDials(drawBadNetwork(dice));
    nemesis.schedulePlan(generateSwarm(story.seed, { nodes, until: BUSY, kinds: KINDS }));
    startWideTraffic(story, { for: BUSY, gap: dice.between(50, 150) });
    if (dice.chance(0.5)) await disruptLeadersUntil(story, BUSY);
    else await sleepThroughFaults(story, BUSY);
    while (waitsForWitnesses(story) && !story.isAppliedBy(10, 1) && story.now() < 4 * BUSY)
      await reachAgreement(story, 1, BUSY);
    witnessApplied(story, 'applied', 10);
  },
});
