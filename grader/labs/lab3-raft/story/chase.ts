/** Reactive fault injection (a "chase"): elections, saves and messages trigger the faults. */
import type { Dice, FaultKind, Millis, NodeId } from '#harness';
import { isCaseOfSeed } from '../../../kit/cases.ts';
import {
  drawDuration,
  followRun,
  keepLateCopies,
  seedNumber,
  strikeAfterEachKind,
  type Harm,
  type RunFollower,
} from '../../../kit/wide/index.ts';
import { replaceLeader, waitsForWitnesses } from './cluster-faults.ts';
import type { RaftStory } from './raft-story.ts';
import { isolateAll, outlastTimeouts } from './long-outage.ts';
import { proposeMany } from './wide-clients.ts';
import { isFromLeader, matchReplies, matchRequests, messageTerm, parseRequest } from './wire.ts';

export type ChaseOptions = {
  readonly for: Millis;
  /** Whether to crash servers. Defaults to true. */
  readonly crashes?: boolean;
  /** Whether to propose commands to leaders. Defaults to true. */
  readonly commands?: boolean;
  /** The longest time from a leader's election until it is cut off. Random by default. */
  readonly reign?: Millis;
  /** Called for a leader when it is cut off, and again just before it comes back. */
  readonly onCutOff?: (leader: NodeId) => void;
};

/** The cases of every scenario that calls `chaseCluster`. */
export const CHASE_CASES = {
  election: {
    seeds: [3, 6, 9],
    every: 10,
    name: 'votes are delayed, if there are three or more servers',
  },
};

const HARMS: readonly Harm[] = ['crash', 'crash', 'crash', 'pause', 'silence', 'mute', 'deaf'];
/** Makes overlapping elections and reordered replies more likely. */
const SLOWER_LATENCY = { kind: 'uniform', min: 1, max: 40 } as const;

/** Temporarily separates a leader from the majority. It may still reach a minority. */
function cutOffLeader(story: RaftStory, run: RunFollower, node: NodeId, options: ChaseOptions) {
  const { dice } = run;
  const { nemesis } = story;
  const lasting = drawDuration(dice, 300, 1000);
  const others = dice.shuffled(story.otherServers(node));
  const maxFollowers = Math.max(0, Math.floor((others.length - 1) / 2));
  const side = [node, ...others.splice(0, dice.integer(0, maxFollowers))];
  const mute: FaultKind = { kind: 'one-way', from: side, to: others };
  const halves: FaultKind = { kind: 'halves', groups: [side, others] };
  const stop: FaultKind = { kind: options.crashes === false ? 'pause' : 'crash', node };
  const fault = dice.pick<FaultKind | 'late'>([
    halves,
    halves,
    mute,
    stop,
    { kind: 'pause', node },
    'late',
    'late',
  ]);
  run.after(lasting - 1, () => options.onCutOff?.(node));
  if (fault !== 'late') return void nemesis.beginFault(fault, { for: lasting });
  // Let the leader's last requests through, but delay the replies. By the time they arrive, the
  // cluster may have a new leader.
  const replies = nemesis.hold({ from: others, to: side });
  run.soon(60, () => nemesis.beginFault(mute, { for: lasting }));
  run.after(lasting, () => {
    replies.lift();
    replies.release();
  });
}

/**
 * Sets up two cases that random faults rarely hit: rival candidates restart before they hear from
 * each other, and a candidate gets its votes only after it has started its next election.
 */
async function disruptElection(story: RaftStory, crashes: boolean): Promise<void> {
  const { nemesis, serverIds } = story;
  nemesis.endAllFaults();
  story.note('The leader falls silent, and vote requests and votes are delayed.');
  for (const method of ['AppendEntries', 'InstallSnapshot'])
    nemesis.beginFault({ kind: 'block', match: { kind: 'rpc', method } });
  if (crashes) {
    const requests = nemesis.hold(matchRequests('RequestVote'));
    const before = story.highestTerm();
    const findRivals = (): NodeId[] =>
      serverIds.filter((id) => story.termOf(id) === Math.max(before + 1, story.highestTerm()));
    await story.until(() => findRivals().length >= 2, 3000);
    const rivals = findRivals();
    story.crash(...rivals);
    await story.sleep(5);
    story.restart(...rivals);
    await story.sleep(5);
    requests.lift();
    requests.release();
    await story.sleep(20);
  }
  const votes = nemesis.hold(matchReplies('RequestVote', { where: (one) => one.voteGranted }));
  const campaigns = new Map<NodeId, number>();
  let isAskingAgain = false;
  story.on('send', ({ node, message }) => {
    const request = parseRequest(message);
    if (request?.method !== 'RequestVote') return;
    isAskingAgain ||= request.args.term > (campaigns.get(node) ?? Infinity);
    campaigns.set(node, request.args.term);
  });
  await story.until(() => isAskingAgain, 4000);
  votes.release();
  await story.sleep(20);
}

/**
 * Runs one round of fault injection, and returns the round's random number generator. Adds each
 * term that had a leader to `led`.
 */
async function chaseOnce(
  story: RaftStory,
  options: ChaseOptions,
  led: Set<unknown>,
): Promise<Dice> {
  const { crashes = true, commands = true, onCutOff } = options;
  const run = followRun(story, { for: options.for });
  const { dice } = run;
  const victims = story.serverIds;
  const harms = crashes ? HARMS : HARMS.filter((harm) => harm !== 'crash');
  const copies = keepLateCopies(run, { late: [20, 4000], originals: 0.2, max: 60 });
  const release = (): void => run.soon(10, () => copies.release(dice.integer(1, 4)));
  const [maxDown, max] = [dice.pick([1, 1, victims.length]), dice.pick([3, 8, 20])];
  strikeAfterEachKind(run, { victims, harms, lasting: [2, 400], maxDown, max });
  if (dice.chance(0.3)) story.nemesis.setDials({ latency: SLOWER_LATENCY });
  const propose = (node: NodeId, most: number): void => {
    if (commands) proposeMany(story, node, dice.integer(0, most), dice);
  };
  const cutOff = (node: NodeId): void => {
    cutOffLeader(story, run, node, options);
    propose(node, 5);
    onCutOff?.(node);
  };
  const reign = options.reign ?? dice.pick([60, 400, 400, 900]);
  run.onRise('send', ({ message }) => messageTerm(message), release);
  run.onRise(
    'send',
    ({ message }) => (isFromLeader(message) ? messageTerm(message) : undefined),
    ({ node, message }) => {
      led.add(messageTerm(message));
      release();
      run.soon(5, () => propose(node, 3));
      run.soon(reign, () => cutOff(node));
    },
  );
  run.on('durable', ({ cells }) => {
    if ('snapshot' in cells && dice.chance(0.2)) release();
  });
  await story.sleep(options.for);
  return dice;
}

/**
 * Cuts off each new leader soon after its election, injects faults right after each kind of message
 * and save, and delivers stale duplicates after new terms and snapshots. The mix varies by seed.
 * Most runs then add an outage longer than the RPC timeout or the election timeout. Returns the
 * number of terms that had a leader. Some faults may still be active.
 */
export async function chaseCluster(story: RaftStory, options: ChaseOptions): Promise<number> {
  const { crashes = true } = options;
  // `story.isCase` would warn about a suite's scenario, which needn't list the case.
  const isDisrupted = isCaseOfSeed(CHASE_CASES.election, seedNumber(story));
  const led = new Set<unknown>();
  const dice = await chaseOnce(story, options, led);
  const needsLeader = (): boolean => led.size < 2 && waitsForWitnesses(story);
  for (let more = 2; more > 0 && needsLeader(); more--) await chaseOnce(story, options, led);
  const leaders = needsLeader() && (await replaceLeader(story)) ? 2 : led.size;
  if (dice.chance(0.5)) await outlastTimeouts(story);
  else if (dice.chance(0.6)) await isolateAll(story);
  if (story.serverIds.length > 2 && isDisrupted) await disruptElection(story, crashes);
  return leaders;
}
