import type { NodeId } from '#harness';
import {
  reachAgreement,
  hasCommandOnDisk,
  matchReplies,
  matchEntries,
  defineScenario,
  type RaftStory,
} from '#kit/lab3';

type Five = readonly [NodeId, NodeId, NodeId, NodeId, NodeId];

/** Proposes commands to s1, and waits until s2 has saved them. */
async function replicate(
  story: RaftStory,
  [s1, s2]: Five,
  commands: readonly string[],
): Promise<boolean> {
  await Promise.all(commands.map((command) => story.propose(s1, command)));
  const isSaved = (): boolean => commands.every((command) => hasCommandOnDisk(story, s2, command));
  return story.until(isSaved, 1000);
}

/** Replicates two batches from s1 to s2 only, and holds s2's replies to the second batch. */
async function leaveTail(
  story: RaftStory,
  five: Five,
): Promise<{ releaseAcks(): void; isSaved: boolean }> {
  const { nemesis, dice } = story;
  const [s1, s2, ...rest] = five;
  const createBatch = (): string[] =>
    Array.from({ length: dice.integer(5, 7) }, () => story.nextCommand());
  const lost = nemesis.drop(matchEntries({ from: s1, to: rest }));
  const acknowledged = await replicate(story, five, createBatch());
  await story.sleep(100);
  const more = createBatch();
  const last = more.at(-1) ?? '';
  const answers = { from: s2, to: s1, where: () => hasCommandOnDisk(story, s2, last) };
  const held = nemesis.hold(matchReplies('AppendEntries', answers));
  const isSaved = await replicate(story, five, more);
  await story.sleep(dice.between(5, 60));
  // A call that starts on a slow clock times out late, so even 300 ms can outlast two elections.
  const slow = nemesis.beginFault({ kind: 'skew', node: s1, rate: 0.2 });
  const count = held.count;
  await story.until(() => held.count > count, 150);
  slow.end();
  lost.lift();
  held.lift();
  return { releaseAcks: () => held.release(), isSaved: acknowledged && isSaved && held.count > 0 };
}

/** The other three servers elect a leader, whose entries replace those on s1 and s2. */
async function replaceTail(story: RaftStory, [s1, s2, s3, s4, s5]: Five): Promise<void> {
  const { nemesis } = story;
  story.note(
    'Both servers are partitioned away, and the others put different commands at those ' +
      'indexes.',
  );
  const cut = nemesis.partition([s1, s2], [s3, s4, s5]);
  await story.waitForLeader({ above: story.leaderTerm(), among: [s3, s4, s5] });
  await reachAgreement(story, 3);
  cut.end();
  await reachAgreement(story);
}

/** A command on two of five disks must not commit, whatever s2 acknowledged in an older term. */
async function replicateToOne(story: RaftStory, [s1, s2, s3, s4, s5]: Five): Promise<void> {
  const { dice, nemesis } = story;
  const lost = nemesis.drop(matchEntries({ from: s1, to: [s2, s4, s5] }));
  const command = story.nextCommand();
  await story.propose(s1, command);
  await story.until(() => hasCommandOnDisk(story, s3, command), 500);
  await story.sleep(dice.between(50, 150));
  const where = story.serverIds.filter((id) => hasCommandOnDisk(story, id, command));
  story.witness('two', where.length === 2 && story.isLeader(s1));
  lost.lift();
}

export default defineScenario({
  steps: ['B3'],
  points: 1,
  title: 'an acknowledgment counts only in the term in which it was sent.',
  note: '12-raft-log#stale-messages',
  cites: 'Raft, Figure 2: nextIndex and matchIndex, reinitialized after election',
  shape: 'story',
  witnesses: {
    again:
      'a server whose entries had been replaced became leader again and received an old ' +
      'acknowledgment of them',
    two: 'a later command from that leader was on only two of five disks for some time',
  },
  async run(story) {
    const five = story.dice.shuffled(story.startServers(5)) as unknown as Five;
    const [s1, s2, s3] = five;
    await story.makeLeader(s1);
    await reachAgreement(story);
    story.note(`${s1} leads, and only ${s2} has its last entries. The last replies are delayed.`);
    const { releaseAcks, isSaved } = await leaveTail(story, five);

    await replaceTail(story, five);

    await story.makeLeader(s1);
    story.note(`${s1} leads again. Its next command reaches only ${s3}.`);
    releaseAcks();
    story.witness('again', isSaved && story.isLeader(s1));
    await replicateToOne(story, five);
  },
});
