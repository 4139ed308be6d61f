/** Step E2: transfers that start from different states of the leader's and the successor's logs. */
import type { Millis, NodeId } from '#harness';
import { reachAgreement } from './agreement.ts';
import { transferLeadership } from './challenges.ts';
import { proposeBurst } from './contract-limits.ts';
import type { RaftStory } from './raft-story.ts';
import { matchReplies } from './wire.ts';

/** Short enough that the successor doesn't start an election, whatever its timeout. */
export const MAX_CUT: Millis = 90;

/** Waits for a leader whose heartbeats have reached everyone, so that no election is imminent. */
async function waitForSteadyLeader(story: RaftStory): Promise<NodeId | undefined> {
  for (let tries = 0; tries < 5; tries++) {
    const leader = await story.waitForLeader();
    if (leader === undefined) return undefined;
    await story.sleep(30);
    if (story.isLeader(leader) && story.highestTerm() === story.leaderTerm()) return leader;
  }
  return undefined;
}

/** Starts a calm period and a transfer. The leader must refuse the proposal that follows. */
async function handOver(story: RaftStory, leader: NodeId, successor: NodeId): Promise<void> {
  story.nemesis.endAllFaults();
  transferLeadership(story, leader, successor);
  void story.propose(leader);
  await story.sleep(300);
}

/** Transfers leadership with the logs as they are. Nothing is proposed first. */
export async function transferWhileIdle(story: RaftStory): Promise<void> {
  const leader = await waitForSteadyLeader(story);
  if (leader === undefined) return;
  const successor = story.dice.pick(story.otherServers(leader));
  story.note(`${leader} transfers leadership to ${successor}, which isn't missing anything.`);
  await handOver(story, leader, successor);
}

/** The leader has only entries of earlier terms, and doesn't know which the successor lacks. */
export async function transferInheritedLog(story: RaftStory): Promise<void> {
  const first = await waitForSteadyLeader(story);
  if (first === undefined) return;
  const successor = story.dice.pick(story.otherServers(first));
  const others = story.otherServers(successor);
  story.note(`${successor} misses a command, and the others restart before it returns.`);
  story.crash(successor);
  if (!(await reachAgreement(story))) return;
  story.crash(...others);
  story.restart(...others);
  const leader = await waitForSteadyLeader(story);
  if (leader === undefined) return;
  story.restart(successor);
  await handOver(story, leader, successor);
}

/**
 * The successor is a former leader, whose log is longer than the leader's. With `hasConflict`, the
 * leader has a different entry at one of those indexes.
 */
export async function transferToLongerLog(story: RaftStory, hasConflict: boolean): Promise<void> {
  const successor = (await reachAgreement(story))?.leader;
  if (successor === undefined) return;
  story.note(`${successor} accepts five commands that reach nobody, and crashes.`);
  const isolation = story.nemesis.isolate(successor);
  await proposeBurst(story, successor, 5);
  await story.sleep(20); // It saves them.
  story.crash(successor);
  isolation.end();
  if (hasConflict && !(await reachAgreement(story))) return;
  const leader = await waitForSteadyLeader(story);
  if (leader === undefined) return;
  story.restart(successor);
  await handOver(story, leader, successor);
}

/**
 * The successor has every committed entry, but lacks newer ones. Only a bare majority is up, so
 * they can't commit without it, and it can't win without the leader's vote.
 */
export async function transferUncommitted(story: RaftStory): Promise<void> {
  const { dice, nemesis, world } = story;
  const leader = (await reachAgreement(story))?.leader;
  if (leader === undefined) return;
  const [successor = '', ...others] = dice.shuffled(story.otherServers(leader));
  const minority = others.slice(0, Math.floor(story.serverIds.length / 2));
  story.note(`With ${minority.join(' and ')} down, no command commits unless ${successor} has it.`);
  // Unlike the nemesis's faults, these outlast `endAllFaults`.
  const restarts = minority.map((node) => world.beginFault({ kind: 'crash', node }));
  const reply = matchReplies('AppendEntries', { from: successor, times: 1 });
  const held = world.intervene({ kind: 'hold' }, reply);
  await story.until(() => held.count === 1, 200);
  held.lift();

  const cutAt = story.now();
  nemesis.cut(leader, successor);
  await proposeBurst(story, leader, 3);
  await story.sleep(5); // A request that was waiting for these saves is lost too.
  nemesis.endAllFaults();
  if (story.now() - cutAt <= MAX_CUT) transferLeadership(story, leader, successor);
  held.release();
  await story.sleep(300);
  for (const restart of restarts) restart();
}
