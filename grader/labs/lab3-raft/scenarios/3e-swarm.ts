import { generateSwarm } from '#harness';
import {
  transferLeadership,
  reachAgreement,
  readFrom,
  defineScenario,
  outlastTimeouts,
  RULES_OF_PRE_VOTES,
  waitsForWitnesses,
  type RaftStory,
} from '#kit/lab3';

const BUSY = 1500;

/** The successor is down, so the transfer lasts, and the term doesn't change during the read. */
async function readDuringTransfer(story: RaftStory): Promise<void> {
  await story.healCluster();
  const leader = await story.waitForLeader();
  if (leader === undefined) return;
  const successor = story.dice.pick(story.otherServers(leader));
  story.crash(successor);
  story.world.declareCalm();
  if ((await reachAgreement(story))?.leader !== leader) return;
  story.note(`${leader} starts a transfer to ${successor}, which is down, and receives a read.`);
  transferLeadership(story, leader, successor);
  await story.sleep(10);
  void readFrom(story, leader);
  await story.sleep(750);
}

const CASES = {
  transfer: { seeds: [2], every: 5, name: 'after the faults, a read arrives during a transfer' },
};

export default defineScenario({
  steps: ['E3'],
  points: 3,
  title: 'reads, pre-votes and leadership transfers stay correct under any mix of faults.',
  note: '23-raft-challenges#reads-without-the-log',
  shape: 'swarm',
  seeds: 10,
  extraRules: [
    ...RULES_OF_PRE_VOTES,
    'pauses-during-transfer',
    'read-is-fresh',
    'read-is-confirmed',
    'read-ends',
    'read-is-answered',
  ],
  // Leaders are expected to step down during transfers.
  ignoredRules: ['steady-leader'],
  cases: CASES,
  witnesses: {
    read: 'a read was answered after a second leader had been elected',
    handed: 'a leader was asked to transfer leadership',
  },
  async run(story) {
    const { dice, nemesis } = story;
    const ids = story.startServers(dice.pick([3, 3, 5]), {
      preVote: true,
      returnsReadIndex: true,
      snapshotEvery: 8,
    });
    nemesis.makeUnreliable();
    const kinds = ['crash', 'pause', 'isolate', 'halves', 'bridge', 'one-way'] as const;
    nemesis.schedulePlan(generateSwarm(story.seed, { nodes: ids, until: BUSY, kinds }));
    let hasRead = false;
    while (story.now() < (!hasRead && waitsForWitnesses(story) ? 4 * BUSY : BUSY)) {
      const at = dice.pick(ids);
      const leader = story.leader();
      void story.propose(leader ?? at);
      const reading = dice.chance(0.5) ? at : (leader ?? at);
      void readFrom(story, reading).then((answered) =>
        story.witness('read', (hasRead ||= answered && story.leaderTerm() > 1)),
      );
      if (leader !== undefined && dice.chance(0.1)) {
        story.witness('handed');
        transferLeadership(story, leader, dice.pick(story.otherServers(leader)));
      }
      await story.sleep(dice.between(20, 140));
    }
    if (dice.chance(0.5)) await outlastTimeouts(story);
    if (story.isCase(CASES.transfer)) await readDuringTransfer(story);
  },
});
