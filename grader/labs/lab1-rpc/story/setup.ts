/** Varies the faults in Lab 1's scenarios by seed. See `drawWrite` for varying the calls. */
import { createDice, type NodeId } from '#harness';
import { lastStepOf, type Scenario } from '../../../kit/scenario.ts';
import { ANSWER_DEADLINE } from '../rules/deadlines.ts';
import type { BankStory } from './bank-story.ts';

/** The nth eligible message (from 0) is copied with probability COPY_RATE / (n + COPY_RATE). */
const COPY_RATE = 4;

/** Chooses the faults to inject during the final check, after its first calls have succeeded. */
export function chooseLateFaults(
  story: BankStory,
  scenario: Scenario,
): { readonly repeatsMessages: boolean; readonly restarts: readonly NodeId[] } {
  const step = lastStepOf(scenario);
  const choice = story.vary('late faults', ['none', 'restarts', 'repeats', 'none']);
  const survivors = story.inventory.listNodes(
    ({ server, durable }) => step >= (durable ? 'D3' : 'C1') && server !== 'given',
  );
  return {
    repeatsMessages: choice !== 'none' && step >= 'B4',
    restarts: choice === 'restarts' ? survivors : [],
  };
}

/** Copies a sample of messages into `story.lateCopies`, if the final check will replay them. */
export function keepCopies(story: BankStory, scenario: Scenario): void {
  const dice = createDice(story.seed, 'late copies');
  let isWanted: boolean | undefined;
  let sent = 0;
  // Before step C1, a bank may forget its replies in a crash, and then execute a duplicate again.
  story.on('crash', ({ node }) => {
    const isBank = story.inventory.nodes.get(node)?.server !== undefined;
    if (isBank && lastStepOf(scenario) < 'C1') story.lateCopies.length = 0;
  });
  story.on('send', ({ node, to, number, forged }) => {
    isWanted ??= chooseLateFaults(story, scenario).repeatsMessages;
    if (!isWanted || forged || story.isEnding) return;
    if (story.inventory.nodes.get(to)?.server === 'given') return;
    if (!dice.chance(COPY_RATE / (sent++ + COPY_RATE))) return;
    // Bypass the nemesis, or the next `endAllFaults` would release the copy too early.
    const match = { from: node, to, number };
    story.lateCopies.push(story.world.intervene({ kind: 'hold', copy: true }, match));
  });
}

/**
 * Ends a randomized scenario's faults. On a quarter of the seeds, it then pauses the `stalled`
 * nodes for a while, to check that calls between the other nodes still complete.
 */
export async function recoverWithout(story: BankStory, stalled: readonly NodeId[]): Promise<void> {
  story.nemesis.stop();
  if (!story.vary('partial recovery', [false, false, false, true])) return;
  story.note(`${stalled.join(' and ')} stop responding. Calls between the others must succeed.`);
  const pauses = stalled.map((node) => story.world.beginFault({ kind: 'pause', node }));
  story.world.declareCalm();
  await story.sleep(1.5 * ANSWER_DEADLINE);
  for (const end of pauses) end();
}
