/**
 * The final check of Lab 6's scenarios. It makes calls and injects faults, but leaves the checking
 * to the usual rules.
 */
import type { NodeId } from '#harness';
import type { Change, Query } from '../../../../labs/lab6-gossip/types.ts';
import { endsWithBareMajority, keepBareMajority } from '../../../kit/bare-majority.ts';
import type { Scenario } from '../../../kit/scenario.ts';
import { FINAL_CHECK_BEGINS } from '../rules/cost-meter.ts';
import { compareReplicas, untilConverged } from './convergence.ts';
import { PATIENCE, type GossipStory } from './gossip-story.ts';
import { reusesKeys } from './setup.ts';

/**
 * Whether the final check may make another write. Parts A to C allow 200 writes in a run, but the
 * limit is ignored if the scenario itself has already exceeded it.
 */
const mayWrite = (story: GossipStory): boolean => story.step >= 'D' || story.writeCount !== 200;

/**
 * Picks a key for the final check to write: either one that the scenario has used, or a new cart.
 * It never creates a counter or a register, which the student may not have implemented yet.
 */
function pickQuery(story: GossipStory): Query {
  const { dice, queries } = story;
  if (reusesKeys(story) && queries.length > 0) return dice.pick(queries);
  return queries.find(({ key }) => key === 'final') ?? { type: 'cart', key: 'final' };
}

function createChange(story: GossipStory): Change {
  const { type, key } = pickQuery(story);
  if (type === 'counter') return { kind: 'increment', key, by: story.dice.integer(1, 999) };
  return { kind: type === 'cart' ? 'add' : 'put', key, value: `final${story.writeCount}` };
}

async function writeOnEach(story: GossipStory, nodes: readonly NodeId[]): Promise<void> {
  await Promise.all(
    nodes.map(async (node) => mayWrite(story) && story.write(node, createChange(story))),
  );
}

/** The majority must converge without help from the other replicas, and then spread a new write. */
async function checkBareMajority(story: GossipStory): Promise<void> {
  const majority = keepBareMajority(story, [story.replicas]);
  await untilConverged(story, majority.core);
  await writeOnEach(story, majority.core.slice(0, 1));
  await untilConverged(story, majority.core);
  majority.end();
}

/** Only this many sessions may write in the final check. The rest, often dozens, only read. */
const MAX_SESSION_WRITES = 4;

/** Makes one call per session. Every token is 30 s old by now, so `not-yet` isn't allowed. */
async function callSessions(story: GossipStory, running: readonly NodeId[]): Promise<void> {
  const { dice } = story;
  for (const [i, session] of [...story.sessions].entries()) {
    const node = dice.pick(running);
    if (i < MAX_SESSION_WRITES && mayWrite(story) && dice.chance(0.5))
      await story.write(node, createChange(story), session);
    else await story.read(node, dice.pick(story.queries), session);
  }
}

/**
 * Ends the faults, reads every key, spreads new writes and calls every session. From step A3 on, if
 * a replica has crashed during the run, it then restarts replicas and reads again.
 */
export async function runFinalCheck(story: GossipStory, scenario: Scenario): Promise<void> {
  story.note(FINAL_CHECK_BEGINS);
  story.nemesis.stop();
  const running = story.dice.shuffled(story.replicas).filter((node) => story.isUp(node));
  if (running.length === 0) return;
  if (story.step >= 'A2' && endsWithBareMajority(story, scenario)) await checkBareMajority(story);
  // A new write or a restart could wake up a stuck replica, so the old writes must spread first.
  await untilConverged(story, running);
  story.deliverLateCopies?.();
  const isLarge = running.length > 5;
  const writers = isLarge ? running.slice(0, 2) : running;
  await writeOnEach(story, writers);
  if (isLarge && story.sessions.size === 0) await untilConverged(story, running);
  else {
    // The full wait also reveals data that expires or reappears after the replicas have agreed.
    await story.sleep(PATIENCE);
    await story.readEverywhere();
    await callSessions(story, running);
  }
  // Restart only if the scenario had a crash, so that a persistence bug doesn't also cost the
  // points of unrelated scenarios.
  if (story.step < 'A3' || !story.hasCrashed) return;
  for (const node of writers) story.world.beginFault({ kind: 'crash', node }, { for: 20 });
  await story.sleep(20.001);
  await compareReplicas(story, writers);
}
