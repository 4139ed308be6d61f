/** Helpers that let a built-in scenario adapt to a slow or a chatty program. */
import type { FaultPlan, Millis, NodeId } from '#harness';
import { lastIndexOnDisk, snapshotIndexOnDisk } from '#kit/lab3';
import { sleepThroughFaults } from '../../../kit/bare-majority.ts';
import type { KvStory } from './kv-story.ts';
import { writeUntilSnapshot } from './wide-faults.ts';
import { OperationDice, runWideClerks } from './wide-traffic.ts';

type Span = { readonly from: Millis; readonly until: Millis };
type Round = {
  readonly until: Millis;
  /** Schedules a random fault plan that covers this round. */
  readonly schedule: (generate: (seed: string, span: Span) => FaultPlan) => void;
};

const MAX_ROUNDS = 8;
/** The time between rounds. Calls continue without new faults, so a slow program can recover. */
const REST: Millis = 3000;

/** Counts successful clerk calls. The returned function tests whether there have been `enough`. */
export function watchAnswers(story: KvStory, enough = 30): () => boolean {
  let count = 0;
  story.on('return', ({ method, value }) => {
    if (method === 'call' && (value as { status?: string } | null)?.status === 'ok') count++;
  });
  return () => count >= enough;
}

/**
 * Repeats a round of faults and calls until `isDone`, so a slow program faces faults for longer.
 * `start` begins a round and must resolve when that round's calls have ended. The returned
 * `traffic` resolves when the calls of all rounds have ended.
 *
 * If `story.variesSetup` is true, some seeds end the last round while its faults are still active.
 */
export async function runRounds(
  story: KvStory,
  { length, isDone }: { readonly length: Millis; readonly isDone: () => boolean },
  start: (round: Round) => Promise<void>,
): Promise<{ readonly traffic: Promise<unknown> }> {
  const started: Promise<void>[] = [];
  for (let i = 0; i === 0 || (i < MAX_ROUNDS && !isDone()); i++) {
    if (i > 0) {
      const operations = new OperationDice(story, ['x']);
      const calls = { operations, gap: 50, until: story.now() + REST, within: REST };
      started.push(runWideClerks(story, calls));
      await story.sleep(REST);
    }
    const [from, suffix] = i === 0 ? [0, ''] : [story.now(), `r${i}`];
    const until = from + length;
    const schedule: Round['schedule'] = (generate) => {
      const plan = generate(story.seed + suffix, { from, until });
      story.nemesis.schedulePlan(plan.map((fault) => ({ ...fault, id: fault.id + suffix })));
    };
    started.push(start({ until, schedule }));
    if (story.variesSetup) {
      await sleepThroughFaults(story, Math.max(0, until - story.now()));
      if (isDone()) break;
    }
    await story.sleep(Math.max(0, until - story.now()));
  }
  return { traffic: Promise.all(started) };
}

/**
 * Whether to stop waiting for a snapshot: some server has either saved one, or applied more than
 * 300 entries without doing so.
 */
export const isSnapshotSettled = (story: KvStory): boolean =>
  story.serverIds.some((id) => snapshotIndexOnDisk(story, id) > 0 || story.lastApplied(id) > 300);

/** Writes through `client` until each of `servers` has saved at least one snapshot. */
export async function ensureSnapshot(
  story: KvStory,
  servers: readonly NodeId[],
  client: NodeId,
): Promise<void> {
  const lacking = servers.filter((id) => snapshotIndexOnDisk(story, id) === 0);
  await writeUntilSnapshot(story, lacking, () => story.put(client, { key: 'y' }));
}

/** Restarts a server that has a snapshot. Use it if the random faults didn't restart one. */
export function restartFromSnapshot(story: KvStory): void {
  const server = story.serverIds.find((id) => snapshotIndexOnDisk(story, id) > 0);
  if (server) story.nemesis.crash(server, { for: 1 });
}

/** Like `makeLeader`, but also works if the current leader keeps proposing no-ops. */
export async function handOver(story: KvStory, id: NodeId): Promise<boolean> {
  if (story.isLeader(id)) return true;
  const from = story.otherServers(id);
  await story.waitForProgress(() =>
    from.every((other) => lastIndexOnDisk(story, other) <= lastIndexOnDisk(story, id)),
  );
  const silence = story.nemesis.drop({ from, kind: 'rpc' });
  const leads = await story.makeLeader(id);
  silence.lift();
  return leads;
}
