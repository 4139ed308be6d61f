/** Faults that react to a job's progress, and work with any protocol. */
import type { Intervention, Millis, NodeId } from '#harness';
import { kindOfMessage } from '../../../kit/wide/event-kinds.ts';
import {
  drawDuration,
  followRun,
  keepLateCopies,
  OVER_10,
  OVER_128,
  restartAtAnyMoment,
  strikeAfterEachKind,
  strikeEachTime,
  waitWhileProgressing,
} from '../../../kit/wide/index.ts';
import { FILE_STORE, parseWrite } from './file-store.ts';
import { COORDINATOR, type MapReduceStory } from './map-reduce-story.ts';

/**
 * Limits how many messages are dropped. `kindOfMessage` is a heuristic, and may classify messages
 * as different kinds when only their data differs.
 */
const MAX_KINDS_LOST = 3;

/**
 * Drops up to one message of each kind, in each direction and in each phase of a job with `maps`
 * map tasks. There is no time limit, so a phase that begins late is still affected.
 */
export function loseEachKindOfMessage(story: MapReduceStory, maps: number): Intervention {
  const lostKinds = new Map<string, Set<string>>();
  return story.nemesis.drop({
    where(message, from, to) {
      if (from === FILE_STORE || to === FILE_STORE) return false;
      const route = [from === COORDINATOR, to === COORDINATOR, story.mappedInputs.size === maps];
      const lost = lostKinds.get(route.join()) ?? new Set();
      const kind = kindOfMessage(message);
      if (lost.size >= MAX_KINDS_LOST || lost.has(kind) || !story.dice.chance(0.25)) return false;
      lostKinds.set(route.join(), lost.add(kind));
      return true;
    },
  });
}

/**
 * Injects crashes, pauses and partitions after a random sample of messages and saves, slows down
 * one worker, and delivers late duplicates. Returns once the job has run for `busy` ms or is done.
 */
export async function harassJob(
  story: MapReduceStory,
  victims: readonly NodeId[],
  busy: Millis,
): Promise<void> {
  // Let all nodes start first, because the timing rules apply only after that.
  await story.sleep(0.01);
  const run = followRun(story);
  const { dice } = run;
  const options = { victims, lasting: [5, busy] as const, maxDown: victims.length, max: 8 };
  strikeAfterEachKind(run, options);
  restartAtAnyMoment(run, { ...options, max: 4 });
  const copies = keepLateCopies(run, { late: [5, busy], originals: 0.3, max: 60 });
  // A stale message does the most harm once its sender has restarted or its task has ended.
  run.on('start', () => run.soon(500, () => copies.release(dice.integer(0, 8))));
  run.on('probe', ({ name }) => name === 'output' && run.soon(20, () => copies.release(2)));
  const factor = Math.round(drawDuration(dice, 1, 50));
  const slow = { kind: 'slow-node', node: dice.pick(story.workers), factor } as const;
  await story.untilBegun();
  run.soon(1000, () => story.nemesis.beginFault(slow, { for: drawDuration(dice, 100, busy) }));
  await story.untilDone(busy);
}

/**
 * Crashes the first worker that starts writing a file. Its write request is held, and arrives only
 * after a later attempt writes to the same file.
 */
export function crashDuringWrite(story: MapReduceStory): void {
  const run = followRun(story);
  run.on('send', ({ node, to, number, message }) => {
    const first = parseWrite(message);
    if (!first) return;
    run.stop();
    const late = story.nemesis.hold({ from: node, to, number });
    void story.sleep(0).then(() => story.nemesis.crash(node, { for: 50 }));
    story.onWrite(({ name, isLast }) => isLast && name === first.name && late.release());
  });
}

/** Stop early if the program polls very often, or doesn't retry the task for a minute. */
const CRASH_LIMITS = { lull: 60_000, events: 200_000 } as const;

/**
 * Starts a job with one task that crashes any worker that runs it. If `harm` is 'death', workers
 * crash permanently until only one is left. If it is 'crash', the job has a single worker, which
 * crashes and restarts over a hundred times.
 */
export async function strikeOneTask(
  story: MapReduceStory,
  task: 'map' | 'reduce',
  harm: 'death' | 'crash',
): Promise<void> {
  const [max, workers] = harm === 'death' ? [OVER_10, OVER_10 + 1] : [OVER_128, 1];
  const what = task === 'map' ? 'map file-0' : 'reduce';
  const how = harm === 'death' ? 'crashes for good' : 'crashes and restarts';
  story.note(`A worker that begins to ${what} ${how}, up to ${max} times.`);
  story.startJob({ lengths: [30, 30], reducers: 1, workers });
  const strikes = strikeEachTime(followRun(story), {
    victims: story.workers,
    harm,
    max,
    lasting: [300, 2500],
    isTarget: ({ name, data }) =>
      name === task && (task === 'reduce' || (data as { input: string }).input === 'file-0'),
  });
  const isDone = (): boolean =>
    story.isDone || strikes.length >= max || story.world.kernel.eventCount > CRASH_LIMITS.events;
  await waitWhileProgressing(story, { progress: () => strikes.length, isDone, ...CRASH_LIMITS });
}
