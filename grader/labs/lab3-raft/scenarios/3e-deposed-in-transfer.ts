import type { DatagramFilter, NodeId } from '#harness';
import { defineScenario, transferLeadership, type RaftStory } from '#kit/lab3';

/** More than twice a transfer's timeout, so that its timer fires while the server is a follower. */
const OUT_OF_OFFICE = 1500;
/** Long enough to show that a leader refuses proposals, and that an election is needless. */
const HANDOVER_DELAY = 500;

/** By default, the leader learns of the new term from a candidate's request. */
const CASES = {
  heartbeat: { seeds: [2, 6], every: 8, name: "the new leader's heartbeat deposes the old one" },
  reply: { seeds: [3, 7], every: 8, name: "a follower's reply deposes the leader" },
  alone: { seeds: [4, 8], every: 8, name: 'the leader hears from nobody during the transfer' },
  behind: { seeds: [5, 6, 7, 8], every: 8, name: 'the successor is missing an entry' },
};

const block = ({ nemesis }: RaftStory, match: DatagramFilter) =>
  nemesis.beginFault({ kind: 'block', match });

/** Starts a transfer just before the leader loses office for a different reason. */
async function deposeDuringTransfer(story: RaftStory, leader: NodeId): Promise<void> {
  const term = story.leaderTerm();
  const isAlone = story.isCase(CASES.alone);
  const isByReply = story.isCase(CASES.reply);
  const isByHeartbeat = story.isCase(CASES.heartbeat);

  block(story, { method: 'TimeoutNow' });
  const silence = block(story, { from: leader });
  if (isAlone || isByReply) block(story, { to: leader, kind: 'rpc' });
  if (isByHeartbeat) block(story, { to: leader, method: 'RequestVote' });
  if (story.isCase(CASES.behind)) await story.propose(leader);

  // A leader that checks for a quorum steps down by itself, so its transfer has to start earlier.
  if (isAlone) await story.sleep(250);
  else if (isByReply || isByHeartbeat) await story.waitForLeader({ above: term });
  else await story.until(() => story.highestTerm() > term, 5000);
  transferLeadership(story, leader, story.dice.pick(story.otherServers(leader)));
  if (isByReply) silence.end();
  await story.sleep(isAlone ? 1000 : 150);
  story.nemesis.endAllFaults();
}

export default defineScenario({
  steps: ['E2'],
  points: 0,
  title: 'a leader that is deposed during a transfer accepts proposals when it leads again.',
  note: '23-raft-challenges#leadership-transfer',
  cites: 'Ongaro, dissertation §3.10',
  shape: 'story',
  seeds: 8,
  cases: CASES,
  // Some correct designs step down before the transfer starts, or can't be made to lead again.
  witnesses: {},
  async run(story) {
    story.startServers(3);
    const leader = await story.waitForLeader();
    if (leader === undefined || !(await story.commit(story.nextCommand()))) return;
    if (!story.isLeader(leader)) return;
    await deposeDuringTransfer(story, leader);

    // If the leader resumes its old transfer, it must not finish before the leader is tested.
    story.nemesis.delay({ method: 'TimeoutNow' }, HANDOVER_DELAY);
    const exile = block(story, { from: leader, kind: 'rpc', method: 'RequestVote' });
    await story.sleep(OUT_OF_OFFICE);
    exile.end();
    if (!(await story.makeLeader(leader))) return;

    story.note(`${leader} leads again. Its transfer ended with its last term.`);
    story.world.declareCalm();
    await story.propose(leader);
    await story.sleep(HANDOVER_DELAY + 200);
  },
});
