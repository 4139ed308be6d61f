import { generateSwarm } from '#harness';
import {
  disruptLeadersUntil,
  allKindsExcept,
  drawBadNetwork,
  delayReplies,
  countLedTerms,
  defineScenario,
  replaceLeader,
  waitsForWitnesses,
} from '#kit/lab3';

const BUSY = 2200;

export default defineScenario({
  steps: ['A3'],
  points: 1,
  title: 'no term has two leaders and election timeouts are respected, even with partitions.',
  note: '11-raft-elections#majorities-and-quorums',
  cites: 'Raft §5.2, Figure 3',
  shape: 'swarm',
  extraRules: ['election-timeout'],
  witnesses: {
    elections: 'leaders were elected in two different terms',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const nodes = story.startServers(dice.pick([3, 5]));
    nemesis.setDials(drawBadNetwork(dice));
    if (dice.chance(0.5)) delayReplies(story);
    const kinds = allKindsExcept('crash', 'slow-disk');
    nemesis.schedulePlan(generateSwarm(story.seed, { nodes, until: BUSY, kinds }));
    if (dice.chance(0.7)) void disruptLeadersUntil(story, BUSY);
    const terms = await countLedTerms(story, BUSY);
    const hasTwo = terms >= 2 || (waitsForWitnesses(story) && (await replaceLeader(story)));
    story.witness('elections', hasTwo, `there were leaders of ${terms} terms`);
  },
});
