import type { Intervention, NodeId } from '#harness';
import {
  defineScenario,
  matchReplies,
  waitForApply,
  witnessApplied,
  type RaftStory,
} from '#kit/lab3';

const ANSWERS = 8;
const COMMANDS = 25;
const BYTES = 800;

const holdSuccess = ({ nemesis }: RaftStory, from: NodeId): Intervention =>
  nemesis.hold(matchReplies('AppendEntries', { from, times: 1, where: ({ success }) => success }));

/** Proposes the same bytes in fewer commands, so that the late replies beat a 300 ms timeout. */
async function delayBriefly(story: RaftStory, leader: NodeId): Promise<void> {
  story.note('Two replies from each follower are delayed.');
  const pairs: Intervention[][] = [];
  // One follower at a time, so that the leader keeps hearing from a majority.
  for (const follower of story.otherServers(leader)) {
    const pair = [holdSuccess(story, follower), holdSuccess(story, follower)];
    await story.until(() => pair.every(({ count }) => count === 1), 1000);
    pairs.push(pair);
  }
  const commands = Array.from({ length: COMMANDS / 5 }, () =>
    story.nextCommand().padEnd(5 * BYTES, '.'),
  );
  for (const command of commands) {
    await story.propose(leader, command);
    await story.sleep(10);
  }
  await waitForApply(story, commands.at(-1), [leader]);
  await story.sleep(10);
  story.note('The delayed replies arrive, a heartbeat interval apart.');
  for (const n of [0, 1]) {
    for (const pair of pairs) pair[n]?.release();
    await story.sleep(50);
  }
}

const CASES = {
  brief: { seeds: [4], every: 4, name: "both followers' replies are briefly delayed" },
};

export default defineScenario({
  steps: ['B3'],
  earlierStep: 'B2',
  points: 1,
  title: 'a late reply never lowers matchIndex or nextIndex.',
  note: '12-raft-log#nextindex-and-matchindex',
  cites: 'Raft, Figure 2: matchIndex increases monotonically',
  shape: 'story',
  extraRules: ['few-bytes'],
  // Allows sending each command twice to both followers, plus heartbeats.
  options: { bytes: 2 * 2 * COMMANDS * (BYTES + 40) + 30_000, budgetPeriod: 2000 },
  cases: CASES,
  witnesses: {
    late:
      'a leader stayed leader when eight replies about one entry arrived after a reply ' +
      'about 25 later entries',
    agreed: 'all servers applied all commands',
  },
  async run(story) {
    const { dice } = story;
    story.startServers(3);
    await story.proposeToLeader();
    await waitForApply(story, 1);
    const leader = (await story.waitForLeader()) ?? '';
    if (story.isCase(CASES.brief)) return delayBriefly(story, leader);
    const follower = dice.pick(story.otherServers(leader));
    story.note(`The next replies from ${follower} are delayed.`);
    const held = Array.from({ length: ANSWERS }, () => holdSuccess(story, follower));
    await story.until(() => held.every(({ count }) => count === 1), 3000);

    for (let n = 0; n < COMMANDS; n++) {
      await story.propose(leader, story.nextCommand().padEnd(BYTES, '.'));
      await story.sleep(10);
    }
    const all = await waitForApply(story, 1 + COMMANDS);
    story.note('The delayed replies arrive one by one.');
    for (const one of dice.shuffled(held)) {
      one.release();
      await story.sleep(dice.between(20, 40));
    }
    story.witness('late', all && story.isLeader(leader));
    witnessApplied(story, 'agreed', COMMANDS + 2);
  },
});
