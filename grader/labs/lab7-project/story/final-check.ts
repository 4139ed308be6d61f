/**
 * The final check of Lab 7's scenarios. It makes calls and injects faults, but leaves the checking
 * to the usual rules.
 */
import type { NodeId } from '#harness';
import { ANSWER_TIME, FAULTS, type Key, type Value } from '../../../../labs/lab7-project/types.ts';
import { keepBareMajority, type BareMajority } from '../../../kit/bare-majority.ts';
import type { Scenario } from '../../../kit/scenario.ts';
import { countSpare } from '../rules/progress-rule.ts';
import { SLOW_NETWORK, type ProjectStory } from './project-story.ts';
import {
  endsOnSlowNetwork,
  endsThoroughly,
  endsWithBareMajority,
  endsWithRestart,
} from './setup.ts';

/**
 * After this many calls, skip keys that were already read. The contract allows 300 calls in a run,
 * and the rest of the final check needs a few.
 */
const MAX_CALLS = 285;

/** The final check's client. It makes one call at a time, and spreads reads round-robin. */
class FinalClient {
  readonly #story: ProjectStory;
  readonly #servers: readonly NodeId[];
  readonly #lastRead = new Map<Key, Value | undefined>();
  #turn = 0;

  constructor(story: ProjectStory, servers: readonly NodeId[]) {
    this.#story = story;
    this.#servers = servers;
  }

  #nextServer(): NodeId {
    return this.#servers[this.#turn++ % this.#servers.length] ?? '';
  }

  #nextValue(): string {
    return `final${this.#story.callCount}`;
  }

  /** Reads a key. Consensus has no `get`, so it proposes a new value to learn the decision. */
  async read(key: Key, node: NodeId = this.#nextServer()): Promise<void> {
    const story = this.#story;
    // Otherwise, a correct program with slow calls and frequent heartbeats could run out of events.
    story.world.renewEventLimit();
    const isConsensus = story.workload === 'consensus';
    const call = isConsensus ? story.propose(node, key, this.#nextValue()) : story.get(node, key);
    this.#lastRead.set(key, await call);
  }

  async readEveryKey(): Promise<void> {
    const story = this.#story;
    for (const [key, { isUnread }] of new Map(story.keys))
      if (isUnread || story.callCount < MAX_CALLS) await this.read(key);
  }

  async write(key: Key, node: NodeId): Promise<void> {
    const [story, value] = [this.#story, this.#nextValue()];
    if (story.workload === 'consensus') await story.propose(node, key, value);
    else if (story.workload === 'register' || story.dice.chance(0.5))
      await story.put(node, key, value);
    else await story.cas(node, key, this.#lastRead.get(key) ?? null, value);
  }
}

const listRunning = (story: ProjectStory): NodeId[] =>
  story.dice.shuffled(story.servers).filter((node) => story.isUp(node));

/**
 * Waits for the pending calls, with no timeout. If a call is stuck and no deadline applies to it,
 * the run eventually violates `run-ends`.
 */
async function awaitOpenCalls(story: ProjectStory, except: readonly NodeId[] = []): Promise<void> {
  const haveReturned = story.watchOpenCalls(except);
  while (!(await story.until(haveReturned, 11 * ANSWER_TIME))) story.world.declareCalm();
}

/**
 * Leaves only a bare majority connected. Uses a partition if the step covers partitions and the
 * program claims to survive them, and otherwise kills the other servers.
 */
function removeMinority(story: ProjectStory): BareMajority | undefined {
  if (story.mayInject('partition')) return keepBareMajority(story, [story.servers]);
  const majority = Math.floor(story.servers.length / 2) + 1;
  for (const node of listRunning(story).slice(majority)) story.kill(node);
  story.world.declareCalm();
  return undefined;
}

/** The key with the most calls, which is the likeliest to be left inconsistent or locked. */
const findBusiestKey = ({ keys }: ProjectStory): Key =>
  [...keys].toSorted(([, a], [, b]) => a.calls - b.calls).at(-1)?.[0] ?? 'x';

/** Whether a custom scenario has left permanent faults that the program needn't tolerate. */
function isBeyondClaim(story: ProjectStory): boolean {
  if (story.world.faultsInForce.some(({ kind }) => kind !== 'crash')) return true;
  const survives = FAULTS.filter((fault) => story.isClaimed(fault));
  const dead = story.servers.filter((node) => !story.isUp(node));
  return dead.length > countSpare({ survives, servers: story.servers.length });
}

async function restartAll(story: ProjectStory): Promise<void> {
  for (const node of listRunning(story))
    story.world.beginFault({ kind: 'crash', node }, { for: 0.5 });
  await story.sleep(1);
  story.world.declareCalm();
}

/** Waits for the pending calls, reads every key and makes a new write. */
export async function runFinalCheck(story: ProjectStory, { shape }: Scenario): Promise<void> {
  if (story.servers.length === 0) return;
  story.note('The final check begins.');
  story.nemesis.stop();
  if (isBeyondClaim(story)) return story.markUnfinished('permanent faults exceed the claim');
  story.world.renewEventLimit();
  const partition = endsWithBareMajority(story) ? removeMinority(story) : undefined;
  if (shape === 'swarm' && endsOnSlowNetwork(story)) story.world.setDials(SLOW_NETWORK);
  const servers = partition?.core ?? listRunning(story);
  // A server whose call was held up by the faults is the likeliest to be stuck.
  const writer = servers.find((node) => story.isBusy(node)) ?? story.dice.pick(servers);
  await awaitOpenCalls(story, partition?.minority);

  const others = servers.filter((node) => node !== writer);
  const client = new FinalClient(story, [...others, writer]);
  const isThorough = endsThoroughly(story);
  const oldKey = findBusiestKey(story);
  await client.readEveryKey();
  await client.read(oldKey);
  // Servers may cache different decisions, which only a call on each of them reveals.
  const comparesDecisions = story.workload === 'consensus' && shape === 'story';
  if (comparesDecisions || (isThorough && servers.length === 5)) await client.read(oldKey);
  const newKey = story.workload === 'consensus' ? `new${story.callCount}` : oldKey;
  await client.write(newKey, writer);
  if (story.deliverLateCopies) {
    story.deliverLateCopies();
    await story.sleep(200);
  }
  if (isThorough || story.deliverLateCopies) await client.read(newKey, others.at(-1));

  // Healing and restarting come last, because either could rescue a stuck server.
  if (partition) {
    partition.end();
    await awaitOpenCalls(story);
    for (const node of partition.minority)
      await client.read(story.dice.pick([oldKey, newKey]), node);
  }
  if (endsWithRestart(story)) {
    await restartAll(story);
    await client.readEveryKey();
  }
}
