import { generateSwarm } from '#harness';
import {
  disruptLeadersUntil,
  drawBadNetwork,
  drawClusterSize,
  planLateDatagrams,
  delayReplies,
  countLedTerms,
  defineScenario,
  planTriggeredFaults,
  replaceLeader,
  waitsForWitnesses,
} from '#kit/lab3';

const BUSY = 2200;

export default defineScenario({
  steps: ['A4'],
  points: 1,
  title: 'the cluster has one leader after all faults have ended.',
  note: '11-raft-elections#majorities-and-quorums',
  cites: 'Raft §5, Figure 3',
  shape: 'swarm',
  witnesses: {
    crashes: 'a server crashed and restarted',
    elections: 'leaders were elected in two different terms',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const nodes = story.startServers(drawClusterSize(dice));
    story.on('start', ({ life }) => story.witness('crashes', life > 1));
    const schedule = dice.uniform();
    if (schedule < 0.45) {
      nemesis.setDials(drawBadNetwork(dice));
      nemesis.schedulePlan(generateSwarm(story.seed, { nodes, until: BUSY }));
    } else if (schedule < 0.75) planTriggeredFaults(story, 8);
    else if (schedule < 0.9) nemesis.schedulePlan(planLateDatagrams(dice, nodes, BUSY));
    else delayReplies(story);
    if (dice.chance(0.5)) void disruptLeadersUntil(story, BUSY);
    const terms = await countLedTerms(story, BUSY);
    const hasTwo = terms >= 2 || (waitsForWitnesses(story) && (await replaceLeader(story)));
    story.witness('elections', hasTwo, `there were leaders of ${terms} terms`);
  },
});
