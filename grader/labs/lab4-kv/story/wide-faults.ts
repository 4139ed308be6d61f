/** Faults that follow what a store does. */
import type { Millis, NodeId } from '#harness';
import { snapshotIndexOnDisk } from '#kit/lab3';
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

/** The messages and saves of Raft are the matter of Lab 3. */
const isOfStore = (event: MomentEvent): boolean =>
  'message' in event ? isKvMessage(event.message) : isSnapshotSave(event);

/** Stops servers and clients right after each kind of thing that the store does. */
export function strikeStore(story: KvStory, run: RunFollower, clients: readonly NodeId[]): void {
  const limits = { where: isOfStore, max: 5 };
  strikeAfterEachKind(run, { ...limits, victims: story.serverIds, lasting: [5, 700] });
  strikeAfterEachKind(run, { ...limits, victims: clients, lasting: [5, 1500] });
}

/** Copies of the store's messages arrive late, and often just after a server was restored. */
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

/** Restarts these servers together, for some of the snapshots that they save. */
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

/** These nodes all stand still or are down, for up to an hour. That takes no events. */
export async function standStill(story: KvStory, nodes: readonly NodeId[]): Promise<void> {
  const kind = story.dice.pick(['pause', 'crash'] as const);
  const faults = nodes.map((node) => story.nemesis.beginFault({ kind, node }));
  await story.sleep(drawDuration(story.dice, 1000, MAX_STANDSTILL));
  for (const fault of faults) fault.end();
}

/** No correct program needs so many rounds, however many requests it puts into one entry. */
const MAX_ROUNDS = 400;

/**
 * Repeats `write` until these servers, or `enough` of them, have saved a snapshot that includes
 * all that they had applied before.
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
}

/** Looks into the copy of a server whenever it has saved a snapshot, or has restored one. */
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
