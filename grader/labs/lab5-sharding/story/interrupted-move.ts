/** One story for each moment at which a move can be interrupted. */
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

/** When so little of a move is done, another controller has to finish it. */
const NEEDS_RECOVERY: readonly Moment[] = ['created', 'FreezeShard'];

/** Keeps copies of all steps that are sent until they are lifted. */
export function copySteps({ nemesis }: ShardStory) {
  const copies = STEPS.map((step) => nemesis.holdCopy(matchSteps(step)));
  return {
    copies,
    /** Whether there is a copy of each of the three steps. */
    isComplete: () => copies.every(({ count }) => count > 0),
    lift: () => copies.forEach((one) => one.lift()),
    release: () => copies.forEach((one) => one.release()),
  };
}

/**
 * Stops whoever waits for a step as soon as it is done: a controller, or a server that fetches its
 * shards itself. Such a server is back soon, for its group has no other.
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

/** Between two late messages: long enough for each to be applied. */
const PAUSE = 15;

type CopiedSteps = ReturnType<typeof copySteps>;

/** Old copies arrive one after the other, and after each of them somebody writes. */
async function releaseCopies(story: ShardStory, { copies }: CopiedSteps): Promise<void> {
  for (const copy of copies) {
    copy.release();
    await story.sleep(PAUSE);
    await story.append('c2');
  }
}

/** Shard 0 moves from g1 to g2 and back, and somebody is stopped while it moves once more. */
async function interruptMove(story: ShardStory, moment: Moment, kind: Interruption): Promise<void> {
  await story.move(0, 'g1');
  await story.append('c1');
  const old = copySteps(story);
  await story.move(0, 'g2');
  old.lift();
  // c3 keeps this map for long.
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
  // All has been done without k1, and it has to find that out.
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
    ? '19-sharding#finish-what-others-began'
    : '19-sharding#late-steps',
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
