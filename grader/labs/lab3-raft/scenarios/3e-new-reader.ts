import {
  defineScenario,
  matchRequests,
  reachAgreement,
  readFrom,
  SLOW_NETWORK,
  waitForApply,
  type RaftStory,
} from '#kit/lab3';
import { OVER_256, beginSlowCalm } from '#kit/wide';

async function readAtOnce(story: RaftStory, count: number): Promise<void> {
  const leader = (await reachAgreement(story))?.leader;
  if (leader === undefined) return;
  for (let i = 0; i < count; i++) void readFrom(story, leader);
  await story.sleep(750);
}

const CASES = {
  idle: { seeds: [5], every: 8, name: 'the new leader gets no command while its read is pending' },
  slow: { seeds: [2], every: 2, name: 'two reads run on a slow network' },
  manyReads: { seeds: [3], every: 10, name: '260 reads begin at once' },
};

export default defineScenario({
  steps: ['E3'],
  points: 1,
  title: 'a new leader answers reads promptly, but only once it knows what is committed.',
  note: '23-raft-challenges#reads-without-the-log',
  cites: 'Ongaro, dissertation §6.4',
  shape: 'story',
  extraRules: ['read-is-fresh', 'read-ends', 'read-is-answered'],
  cases: CASES,
  witnesses: {
    unaware: 'a new leader received a read before it had applied all committed entries',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(3, { returnsReadIndex: true });
    const old = await story.waitForLeader();
    if (old === undefined) return;
    const first = await story.propose(old);
    await waitForApply(story, first?.index);
    const term = story.leaderTerm();
    // The followers receive the next entry, but never learn that it is committed.
    const where = ({ leaderCommit }: { leaderCommit: number }): boolean =>
      leaderCommit > (first?.index ?? 0);
    nemesis.drop(matchRequests('AppendEntries', { from: old, where }));
    const second = await story.propose(old);
    await waitForApply(story, second?.index, [old]);
    story.crash(old);
    const leader = await story.waitForLeader({ above: term });
    if (leader === undefined) return;
    story.witness('unaware', second !== undefined && !story.isApplied(second.index, [leader]));
    void readFrom(story, leader);
    await story.sleep(story.isCase(CASES.idle) ? 750 : dice.between(0, 300));
    await story.healCluster();
    const last = await story.proposeToLeader();
    await waitForApply(story, last?.index);
    if (last) await readFrom(story, last.leader);
    story.note("Another read begins while the followers lack the leader's last entry.");
    if (last && (await story.propose(last.leader))) void readFrom(story, last.leader);
    await story.sleep(1000);
    if (story.isCase(CASES.slow)) {
      story.note('From now on, a round trip takes almost 100 ms.');
      beginSlowCalm(story, SLOW_NETWORK);
      await readAtOnce(story, 2);
    } else if (story.isCase(CASES.manyReads)) await readAtOnce(story, OVER_256);
  },
});
