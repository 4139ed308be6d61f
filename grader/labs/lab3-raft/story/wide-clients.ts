/** Generates cluster sizes, commands and snapshots across the range that the contract allows. */
import { exponential, type Dice, type Millis, type NodeId, type Plain } from '#harness';
import type { Application } from '../../../../labs/lab3-raft/node.ts';
import { drawCount, drawDuration, drawValue, followRun } from '../../../kit/wide/index.ts';
import type { RaftStory, ServerOptions } from './raft-story.ts';

/** Just under the size limits in types.ts, leaving room for quotes and the service's state. */
const LARGEST_COMMAND = 'c'.repeat(3990);
const LARGEST_BALLAST = 31_900;

/**
 * Picks a cluster size. Favors small clusters, which are cheaper to simulate and more sensitive to
 * a single fault.
 */
export const drawClusterSize = (dice: Dice): number => dice.pick([2, 3, 3, 3, 3, 4, 4, 5, 6, 7]);

export function drawSnapshotOptions(dice: Dice): ServerOptions {
  return {
    snapshotEvery: dice.pick([1, 2, 3, 5, 8, 12]),
    ballast: dice.pick([0, 0, 0, 0, LARGEST_BALLAST]),
    ...(dice.chance(0.4) && { snapshotAfter: drawDuration(dice, 1, 2000) }),
  };
}

/**
 * Picks a random command. Some are falsy, repeated, or resemble Raft's own data, to check that the
 * program treats commands as opaque.
 */
function drawCommand(story: RaftStory, dice: Dice): Plain {
  const kind = dice.uniform();
  if (kind < 0.55) return story.nextCommand();
  if (kind < 0.9) return drawValue(dice);
  if (kind < 0.91) return LARGEST_COMMAND;
  const lookalikes = [{ term: 1, command: 'x1' }, { index: 1, term: 1 }, 'noop'];
  const configurations = story.hasMembership ? [] : [{ servers: ['n1'] }, { servers: [] }];
  return dice.pick([...lookalikes, ...configurations]);
}

/** Proposes `count` random commands to one server at the same instant. */
export function proposeMany(story: RaftStory, at: NodeId, count: number, dice = story.dice): void {
  for (let n = 0; n < count && story.isUp(at); n++)
    void story.world.invoke(at, 'propose' satisfies keyof Application, drawCommand(story, dice));
}

/**
 * Proposes small batches of random commands, `gap` ms apart on average. Some runs include one burst
 * of up to 130 commands.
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

/** Calls `status` on servers at random times, and sometimes right after they save their term. */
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
