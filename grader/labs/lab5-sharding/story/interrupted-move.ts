/** Generates a scenario for each point at which a migration can be interrupted. */
import type { NodeId } from '#harness';
import type { OngoingFault } from '../../../kit/nemesis.ts';
import type { ScenarioOf } from '../../../kit/scenario.ts';
import { varyGroupSize } from './setup.ts';
import type { ShardStory } from './shard-story.ts';
import { matchSteps, parseStep, parseStepReply, STEPS, type StepMethod } from './wire.ts';

type Moment = 'created' | StepMethod;
type Interruption = 'crash' | 'pause';

const MOMENTS: Readonly<Record<Moment, string>> = {
  created: 'changing the map',
  FreezeShard: 'freezing a shard',
  InstallShard: 'installing a shard',
  DeleteShard: 'deleting an old copy',
};

/** If a migration is interrupted at these points, another controller has to finish it. */
const NEEDS_RECOVERY: readonly Moment[] = ['created', 'FreezeShard'];

/** Holds a duplicate of every migration request until `lift` is called. `release` delivers them. */
export function copySteps({ nemesis }: ShardStory) {
  const copies = STEPS.map((step) => nemesis.holdCopy(matchSteps(step)));
  return {
    copies,
    /** Whether at least one freeze, one install and one delete have been duplicated. */
    isComplete: () => copies.every(({ count }) => count > 0),
    lift: () => copies.forEach((one) => one.lift()),
    release: () => copies.forEach((one) => one.release()),
  };
}

/**
 * Crashes or pauses the node that is driving the migration as soon as `moment` is reached. That is
 * a controller, or a server that fetches its own shards. A server comes back quickly, because it
 * may be the only one in its group.
 */
function interruptAt(
  story: ShardStory,
  moment: Moment,
  kind: Interruption,
): { fault?: OngoingFault } {
  const { num } = story.map.newest;
  const interrupted: { fault?: OngoingFault } = {};
  const calls = new Set<number>();
  const stop = (node: NodeId): void => {
    const lasting = node.startsWith('k') ? {} : { for: 100 };
    interrupted.fault ??= story.nemesis.beginFault({ kind, node }, lasting);
  };
  story.on('probe', () => {
    if (moment === 'created' && story.map.newest.num > num) stop('k1');
  });
  story.on('send', ({ to, message }) => {
    const step = parseStep(message);
    if (step?.method === moment && step.args.num > num) calls.add(step.call);
    const said = parseStepReply(message);
    if (said && calls.has(said.call) && said.reply.status === 'ok') stop(to);
  });
  return interrupted;
}

/** The delay between late duplicates, long enough for each to be applied. */
const PAUSE = 15;

type CopiedSteps = ReturnType<typeof copySteps>;

/** Delivers the held duplicates one step at a time, with a write after each step. */
async function releaseCopies(story: ShardStory, { copies }: CopiedSteps): Promise<void> {
  for (const copy of copies) {
    copy.release();
    await story.sleep(PAUSE);
    await story.append('c2');
  }
}

/** Moves shard 0 from g1 to g2 and back, and then interrupts a third migration. */
async function interruptMove(story: ShardStory, moment: Moment, kind: Interruption): Promise<void> {
  await story.move(0, 'g1');
  await story.append('c1');
  const old = copySteps(story);
  await story.move(0, 'g2');
  old.lift();
  // c3 caches the current map, which will be stale by its next call.
  await story.append('c3');
  await story.move(0, 'g1');
  await story.append('c1');
  const own = copySteps(story);
  const interrupted = interruptAt(story, moment, kind);
  const change = story.changeMap({ move: 0, to: 'g2' });
  const isInterrupted = await story.waitForProgress(() => interrupted.fault !== undefined);
  own.lift();
  const writes = [story.append('c1')];
  for (const copy of old.copies) {
    copy.release();
    await story.sleep(PAUSE);
  }
  writes.push(story.append('c3'));
  await story.sleep(PAUSE);
  await story.move(0, 'g1', 'k2');
  await Promise.all(writes);
  await releaseCopies(story, own);
  story.witness('late', old.isComplete() && isInterrupted);
  interrupted.fault?.end();
  // When k1 resumes, it must notice that its migration has already been finished.
  if (kind === 'pause') await change;
}

export const interruptedMove = (
  moment: Moment,
  interruption: Interruption,
): ScenarioOf<ShardStory> => ({
  steps: [NEEDS_RECOVERY.includes(moment) ? 'C2' : 'C1'],
  points: 2,
  title:
    `nothing is lost if a controller ${interruption === 'crash' ? 'crashes' : 'pauses'} after ` +
    `${MOMENTS[moment]}.`,
  note: NEEDS_RECOVERY.includes(moment)
    ? '19-sharding#controller-recovery'
    : '19-sharding#stale-requests-and-fencing',
  shape: 'story',
  witnesses: { late: 'a duplicate of each step arrived after a migration was interrupted' },
  async run(story) {
    // Groups of three are too costly to simulate in all eight of these scenarios.
    const servers = moment === 'InstallShard' ? varyGroupSize(story) : 1;
    story.startCluster({ groups: 2, servers, controllers: 2 });
    story.startClients(['c1', 'c2', 'c3']);
    await story.join(['g1', 'g2']);
    await interruptMove(story, moment, interruption);
    await story.append('c1');
    await story.move(0, 'g2', 'k2');
    for (const client of ['c1', 'c2', 'c3']) await story.append(client);
  },
});
