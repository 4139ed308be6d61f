import { generateSwarm, type NodeId } from '#harness';
import {
  APPLY_TIMEOUT,
  CHANGES_TIMEOUT,
  changeServersTo,
  defineScenario,
  requestChange,
  RULES_OF_MEMBERSHIP,
  RULES_OF_PRE_VOTES,
  waitForApply,
  waitsForWitnesses,
  type RaftStory,
} from '#kit/lab3';

const BUSY = 1800;

/** Waits for a leader and crashes it shortly afterward. It stays down until the cluster heals. */
async function crashLeader(story: RaftStory): Promise<void> {
  await story.waitForLeader();
  await story.sleep(story.dice.between(50, 200));
  story.crash(story.leader() ?? '');
}

/** Keeps asking the leader to remove itself, because it may refuse a change at first. */
async function removeLeader(story: RaftStory): Promise<void> {
  const leader = (await story.proposeToLeader())?.leader;
  if (leader === undefined) return;
  const rest = story.members().filter((id) => id !== leader);
  story.witness('left', (await requestChange(story, leader, rest, APPLY_TIMEOUT)) !== undefined);
  await story.sleep(800);
}

export default defineScenario({
  steps: ['E4'],
  points: 1,
  title: 'committed commands survive membership changes under any mix of faults.',
  note: '16-membership#single-server-changes',
  cites: 'Ongaro, dissertation §4.1',
  shape: 'swarm',
  extraRules: [...RULES_OF_MEMBERSHIP, ...RULES_OF_PRE_VOTES],
  // Leaders may remove themselves, and messages from removed servers may be ignored.
  ignoredRules: ['steady-leader'],
  witnesses: {
    again: 'a change was accepted after a second leader had been elected',
    left: 'a leader was removed from the configuration',
    settled: 'the configuration was finally changed to four randomly chosen servers',
  },
  async run(story) {
    const { dice, nemesis } = story;
    const ids = story.startServers(5, { members: 3, preVote: true, snapshotEvery: 8 });
    nemesis.makeUnreliable();
    // With random faults, few runs reach a membership change under a second leader. To cover that
    // case, some runs crash the first leader instead.
    const kinds = ['crash', 'pause', 'isolate', 'halves', 'bridge', 'one-way'] as const;
    let isWaiting = !dice.chance(0.7);
    if (isWaiting) void crashLeader(story);
    else nemesis.schedulePlan(generateSwarm(story.seed, { nodes: ids, until: BUSY, kinds }));
    const requestRandomChange = async (leader: NodeId): Promise<void> => {
      const [members, term] = [story.members(), story.leaderTerm()];
      const one = dice.pick(members.length > 3 ? ids : ids.filter((id) => !members.includes(id)));
      const fewer = members.filter((id) => id !== one);
      const next = fewer.length < members.length ? fewer : [...members, one];
      const accepted = await story.appendTo(leader, 'changeServers', next);
      story.witness('again', accepted !== undefined && term > 1);
      if (accepted && term > 1) isWaiting = false;
      story.witness('left', accepted !== undefined && !next.includes(leader));
    };
    while (story.now() < (isWaiting ? 2 * BUSY : BUSY)) {
      const leader = story.leader();
      void story.propose(leader ?? dice.pick(ids));
      if (leader !== undefined && dice.chance(0.4)) void requestRandomChange(leader);
      await story.sleep(dice.between(20, 100));
    }
    await story.healCluster();
    const last = await story.proposeToLeader();
    await waitForApply(story, last?.index, last && [last.leader]);
    story.witness(
      'settled',
      await changeServersTo(story, dice.shuffled(ids).slice(0, 4), CHANGES_TIMEOUT),
    );
    await story.sleep(800);
    if (waitsForWitnesses(story) && !story.witnessed.has('left')) await removeLeader(story);
  },
});
