/** Workloads and faults that the randomized scenarios share. */
import type { Millis, NodeId } from '#harness';
import type { Outcome } from '../../../../labs/lab1-rpc/types.ts';
import {
  drawCount,
  drawDuration,
  followRun,
  keepLateCopies,
  seedNumber,
  strikeAfterEachKind,
  type RunFollower,
} from '../../../kit/wide/index.ts';
import type { BankStory } from './bank-story.ts';
import type { TrafficOptions } from './traffic.ts';
import { createCallDrawer } from './wide-calls.ts';

export type Workload = TrafficOptions & { /** How long the faults go on. */ readonly busy: Millis };

/**
 * Adds edge-case calls to a workload, and varies it by seed. On a quarter of the seeds, one client
 * makes all the calls, up to 130. On another quarter, the run and some timeouts can last minutes.
 */
export function widenWorkload(story: BankStory, usual: Workload): Workload {
  const { dice } = story;
  const wide = { drawCall: createCallDrawer(story), ...usual };
  if (seedNumber(story) % 4 === 2) {
    const calls = drawCount(dice, 25, 130);
    const gap = usual.busy / calls;
    return { ...wide, nodes: usual.nodes.slice(0, 1), clients: 1, calls, gap };
  }
  if (seedNumber(story) % 4 !== 3) return wide;
  const busy = drawDuration(dice, 15_000);
  const within = (): Millis => (dice.chance(0.5) ? busy : drawDuration(dice, 1, busy));
  return { ...wide, busy, gap: (usual.gap * busy) / usual.busy, within };
}

/** Temporarily drops all requests or all replies of a few calls, while other calls proceed. */
function starveCalls(story: BankStory, run: RunFollower, longest: Millis): void {
  const seen = new Set<string>();
  run.on('send', ({ node, to, message }) => {
    const memo = story.memoOf(message, node, to);
    if (memo === undefined || seen.has(memo)) return;
    if (!run.dice.chance(1 / (seen.add(memo).size + 5))) return;
    const lost = story.nemesis.drop({
      from: run.dice.pick([node, to]),
      where: story.matchCalls(memo),
    });
    run.after(drawDuration(run.dice, longest / 10, longest), () => lost.lift());
  });
}

type Victims = {
  readonly crashing: readonly NodeId[];
  /** Nodes that may be paused or partitioned, but never crash. */
  readonly surviving?: readonly NodeId[];
};

type CallFaults = {
  /**
   * Waits `busy` ms. If fewer than three calls have been answered by then, waits up to 5 s longer,
   * so that even a slow program sends some replies while the faults are active.
   */
  waitForResults(method?: 'call' | 'outcome'): Promise<void>;
};

/**
 * Injects faults until the calm period begins. Crashes, pauses or disconnects nodes right after a
 * few randomly chosen messages and saves, drops some calls' messages, and delivers late duplicates.
 */
export function harassCalls(story: BankStory, busy: Millis, victims: Victims): CallFaults {
  const { crashing, surviving = [] } = victims;
  const run = followRun(story);
  const limits = { lasting: [2, busy / 2], maxDown: 2, max: 3 } as const;
  strikeAfterEachKind(run, { ...limits, victims: crashing, harms: ['crash'] });
  const harms = ['pause', 'silence', 'mute', 'deaf'] as const;
  strikeAfterEachKind(run, { ...limits, victims: [...crashing, ...surviving], harms });
  starveCalls(story, run, busy);
  const copies = keepLateCopies(run, { late: [50, 2 * busy], originals: 0.2, max: 40 });
  // Replay old messages shortly after a restart. They are most likely to expose a bug once the
  // restarted node has made a few new calls.
  run.on('start', () => run.soon(busy / 4, () => copies.release(run.dice.integer(1, 6))));
  return {
    async waitForResults(method = 'call') {
      let results = 0;
      run.on('return', (event) => {
        if (event.method === method && (event.value as Outcome).status !== 'unknown') results++;
      });
      await story.sleepWhileStarted(busy);
      if (results < 3) await story.until(() => results >= 3, 5000);
    },
  };
}
