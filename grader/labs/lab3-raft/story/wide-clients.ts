/** Clusters, commands and snapshots from the whole range that the contract allows. */
import { exponential, type Dice, type Millis, type NodeId, type Plain } from '#harness';
import type { Application } from '../../../../labs/lab3-raft/node.ts';
import { drawCount, drawDuration, drawValue, followRun } from '../../../kit/wide/index.ts';
import type { RaftStory, ServerOptions } from './raft-story.ts';

/** The limits of types.ts, less some bytes for quotes and for the state of the service. */
const LARGEST_COMMAND = 'c'.repeat(3990);
const LARGEST_BALLAST = 31_900;

/** Small clusters are drawn more often: they cost less, and one fault means more in them. */
export const drawClusterSize = (dice: Dice): number => dice.pick([2, 3, 3, 3, 3, 4, 4, 5, 6, 7]);

export function drawSnapshotOptions(dice: Dice): ServerOptions {
  return {
    snapshotEvery: dice.pick([1, 2, 3, 5, 8, 12]),
    ballast: dice.pick([0, 0, 0, 0, LARGEST_BALLAST]),
    ...(dice.chance(0.4) && { snapshotAfter: drawDuration(dice, 1, 2000) }),
  };
}

/** Raft must not look into a command: it may be falsy, repeated, or look like Raft's own data. */
function drawCommand(story: RaftStory, dice: Dice): Plain {
  const kind = dice.uniform();
  if (kind < 0.55) return story.nextCommand();
  if (kind < 0.9) return drawValue(dice);
  if (kind < 0.91) return LARGEST_COMMAND;
  const lookalikes = [{ term: 1, command: 'x1' }, { index: 1, term: 1 }, 'noop'];
  const configurations = story.hasMembership ? [] : [{ servers: ['n1'] }, { servers: [] }];
  return dice.pick([...lookalikes, ...configurations]);
}

/** Proposes so many commands of any kind to one server, at one instant. */
export function proposeMany(story: RaftStory, at: NodeId, count: number, dice = story.dice): void {
  for (let n = 0; n < count && story.isUp(at); n++)
    void story.world.invoke(at, 'propose' satisfies keyof Application, drawCommand(story, dice));
}

/**
 * For some time, clients propose commands of any kind, with pauses of mean `gap`. In some
 * runs, one of them proposes up to 130 at once.
 */
export function startWideTraffic(
  story: RaftStory,
  options: { readonly for: Millis; readonly gap: Millis },
): void {
  const run = followRun(story, { for: options.for });
  const { dice } = run;
  let burstAt = dice.chance(0.4) ? story.now() + dice.between(300, 1500) : Infinity;
  const propose = (): void => {
    const leader = story.leader();
    const at = leader === undefined || dice.chance(0.2) ? dice.pick(story.serverIds) : leader;
    const isBurst = at === leader && story.now() > burstAt;
    if (isBurst) burstAt = Infinity;
    proposeMany(story, at, isBurst ? drawCount(dice, 4) : dice.integer(1, 3), dice);
    run.after(exponential(dice.uniform()) * options.gap, propose);
  };
  run.after(0, propose);
}

/** Asks servers for their status: at any time, and right after a message of a newer term. */
export function startStatusRequests(story: RaftStory, options: { readonly for: Millis }): void {
  const run = followRun(story, options);
  const ask = (id: NodeId): void => {
    if (story.isUp(id)) void story.world.invoke(id, 'status' satisfies keyof Application);
  };
  const askAny = (): void => {
    ask((run.dice.chance(0.5) && story.leader()) || run.dice.pick(story.serverIds));
    run.after(run.dice.between(50, 400), askAny);
  };
  run.after(0, askAny);
  run.on('durable', ({ node, cells }) => {
    if ('currentTerm' in cells && run.dice.chance(0.3)) run.soon(20, () => ask(node));
  });
}
