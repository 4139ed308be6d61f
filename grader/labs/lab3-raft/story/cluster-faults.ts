/** Raft-specific faults that supplement the generic swarm and storm fault plans. */
import {
  SWARM_KINDS,
  drawUniform,
  type Dice,
  type FaultPlan,
  type Millis,
  type NodeId,
  type RpcMessage,
  type SwarmKind,
} from '#harness';
import { isNthSeed } from '../../../kit/wide/index.ts';
import type { RaftStory } from './raft-story.ts';

/** Returns every kind of swarm fault except the given ones. */
export const allKindsExcept = (...not: readonly SwarmKind[]): readonly SwarmKind[] =>
  SWARM_KINDS.filter((kind) => !not.includes(kind));

const DELAY_COUNT = 12;

/** Delays a fraction `part` of all replies, each by a random time from `least` to `most` ms. */
export function delayReplies(
  { seed, nemesis }: RaftStory,
  part = 2 / 3,
  [least, most]: readonly [Millis, Millis] = [200, 2200],
): void {
  for (let i = 0; i < DELAY_COUNT; i++) {
    const by = least + drawUniform(seed, 'lateness of replies', '', i) * (most - least);
    const isLate = ({ call }: RpcMessage): boolean =>
      Math.floor((drawUniform(seed, 'late replies', '', call) / part) * DELAY_COUNT) === i;
    const where = (message: unknown): boolean => isLate(message as RpcMessage);
    nemesis.delay({ kind: 'rpc-reply', where }, by);
  }
}

/** Plans long delays for one to five of the datagrams sent before `until`. */
export function planLateDatagrams(dice: Dice, nodes: readonly NodeId[], until: Millis): FaultPlan {
  return Array.from({ length: dice.integer(1, 5) }, (_, i) => {
    const [from = '', to = ''] = dice.shuffled(nodes);
    const number = dice.integer(0, Math.ceil(until / 50));
    const by = Math.round(dice.between(300, 1500));
    return { kind: 'delay', from, to, number, by, id: `d${i + 1}`, at: 0, for: until };
  });
}

/** Repeatedly isolates or pauses the current leader. */
export async function disruptLeadersUntil(story: RaftStory, until: Millis): Promise<void> {
  const { nemesis, dice } = story;
  while (story.now() < until) {
    await story.sleep(dice.between(100, 400));
    const node = story.leader();
    if (node === undefined || story.now() >= until) continue;
    const lasting = Math.min(dice.between(200, 900), until - story.now());
    nemesis.beginFault({ kind: dice.pick(['isolate', 'pause']), node }, { for: lasting });
  }
}

/**
 * Whether to extend this run until its witnesses (coverage conditions) are met. A program with long
 * election timeouts needs the extra time. Only some runs get it, to keep grading fast.
 */
export const waitsForWitnesses = (story: RaftStory): boolean =>
  isNthSeed(story, 1) || isNthSeed(story, 7);

/** Isolates the leader until another server leads. Returns false on timeout. */
export async function replaceLeader(story: RaftStory): Promise<boolean> {
  const leader = await story.waitForLeader();
  if (leader === undefined) return false;
  const cut = story.nemesis.isolate(leader);
  const next = await story.waitForLeader({ above: story.leaderTerm() });
  cut.end();
  return next !== undefined;
}

/**
 * Sets up `count` faults. Each one either crashes a server right after it replies, or isolates it
 * right after it sends one of its first AppendEntries requests.
 */
export function planTriggeredFaults({ nemesis, dice, serverIds }: RaftStory, count: number): void {
  for (let i = 0; i < count; i++) {
    const node = dice.pick(serverIds);
    const [nth, after, lasting] = [dice.integer(1, 12), dice.between(0, 1), dice.between(30, 600)];
    const method = dice.pick(['RequestVote', 'AppendEntries']);
    const answered = { event: 'send', node, match: { kind: 'rpc-reply', method } } as const;
    const leads = { event: 'send', node, match: { kind: 'rpc', method: 'AppendEntries' } } as const;
    const isolated = dice.chance(0.3);
    const moment = { ...(isolated ? leads : answered), nth, after };
    nemesis.beginFaultWhen(moment, { kind: isolated ? 'isolate' : 'crash', node }, lasting);
  }
}
