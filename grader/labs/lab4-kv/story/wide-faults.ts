/** Faults that are triggered by the store's own messages and snapshots. */
import type { Millis, NodeId } from '#harness';
import { snapshotIndexOnDisk } from '#kit/lab3';
import { MAX_LOG } from '../../../../labs/lab4-kv/types.ts';
import {
  drawDuration,
  keepLateCopies,
  strikeAfterEachKind,
  type LateCopies,
  type Moment,
  type RunFollower,
} from '../../../kit/wide/index.ts';
import type { KvStory } from './kv-story.ts';
import { isKvMessage } from './wire.ts';

type MomentEvent = Moment['event'];

/** Longer than any timeout that a program is likely to have. */
const MAX_STANDSTILL: Millis = 3_600_000;

const isSnapshotSave = (event: MomentEvent): boolean =>
  'cells' in event && 'snapshot' in event.cells;

/** Matches the store's messages and snapshots. Lab 3 already tests Raft's messages and saves. */
const isStoreEvent = (event: MomentEvent): boolean =>
  'message' in event ? isKvMessage(event.message) : isSnapshotSave(event);

/**
 * Injects faults into servers and clients right after some of the store's messages and snapshots.
 */
export function strikeStore(story: KvStory, run: RunFollower, clients: readonly NodeId[]): void {
  const limits = { where: isStoreEvent, max: 5 };
  strikeAfterEachKind(run, { ...limits, victims: story.serverIds, lasting: [5, 700] });
  strikeAfterEachKind(run, { ...limits, victims: clients, lasting: [5, 1500] });
}

/** Delivers late duplicates of the store's messages, often just after a snapshot is restored. */
export function copyStoreMessages(run: RunFollower): LateCopies {
  const copies = keepLateCopies(run, {
    where: (event) => 'message' in event && isKvMessage(event.message),
    chance: (nth) => 0.04 + 1 / (nth + 2),
    late: [5, 5000],
    max: 40,
  });
  run.on('probe', ({ name }) => name === 'restore' && run.soon(600, () => copies.release(5)));
  return copies;
}

/** When one of these servers saves a snapshot, restarts them all with probability `chance`. */
export function restartAfterSnapshots(
  run: RunFollower,
  servers: readonly NodeId[],
  { chance = 0.5, max = Infinity } = {},
): void {
  const { dice, story } = run;
  let count = 0;
  run.on('durable', (event) => {
    if (!servers.includes(event.node) || !isSnapshotSave(event)) return;
    if (count >= max || !dice.chance(chance)) return;
    count++;
    run.soon(30, () => {
      for (const id of servers) story.nemesis.crash(id, { for: dice.between(1, 20) });
    });
  });
}

/**
 * Pauses or crashes all of `nodes` for up to an hour. This is cheap to simulate, because the nodes
 * run no code in the meantime.
 */
export async function standStill(story: KvStory, nodes: readonly NodeId[]): Promise<void> {
  const kind = story.dice.pick(['pause', 'crash'] as const);
  const faults = nodes.map((node) => story.nemesis.beginFault({ kind, node }));
  await story.sleep(drawDuration(story.dice, 1000, MAX_STANDSTILL));
  for (const fault of faults) fault.end();
}

/** More rounds than any correct program needs, however many requests it batches into an entry. */
const MAX_ROUNDS = 400;

/**
 * Tells the grader if the store should have taken a snapshot by now, but never has. More seeds would
 * only wait for one again. A snapshot later in the run takes this back.
 */
function noteMissingSnapshot(story: KvStory): void {
  const hasSnapshot = (): boolean =>
    story.serverIds.some((id) => snapshotIndexOnDisk(story, id) > 0);
  const isOverdue = story.serverIds.some((id) => story.lastApplied(id) > MAX_LOG);
  if (story.hasGivenUp || !isOverdue || hasSnapshot()) return;
  story.hasGivenUp = true;
  story.on('durable', (event) => {
    if (isSnapshotSave(event) && hasSnapshot()) story.hasGivenUp = false;
  });
}

/**
 * Repeats `write` until `enough` of the servers (all by default) have saved a snapshot. The
 * snapshot must extend past the highest index that any of them had applied when this function was
 * called. Gives up after `MAX_ROUNDS` rounds.
 */
export async function writeUntilSnapshot(
  story: KvStory,
  servers: readonly NodeId[],
  write: () => Promise<unknown>,
  enough = servers.length,
): Promise<void> {
  const applied = Math.max(...servers.map((id) => story.lastApplied(id)));
  const isSaved = (id: NodeId): boolean => snapshotIndexOnDisk(story, id) > applied;
  for (let i = 0; i < MAX_ROUNDS && servers.filter(isSaved).length < enough; i++) await write();
  noteMissingSnapshot(story);
}

/**
 * Peeks at a server's data for the rules to check: every used key when it restores a snapshot, and
 * the two newest keys when it saves one.
 */
export function watchCopies(story: KvStory): void {
  const peek = (node: NodeId, keys: readonly string[]): void =>
    void story
      .sleep(0)
      .then(() => keys.forEach((key) => void story.world.invoke(node, 'peek', key)));
  story.on('probe', ({ node, name }) => name === 'restore' && peek(node, story.usedKeys));
  story.on(
    'durable',
    (event) => isSnapshotSave(event) && peek(event.node, story.usedKeys.slice(-2)),
  );
}
