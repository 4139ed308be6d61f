import type { NodeId } from '#harness';
import type { Key, Text, Value, Workload } from '../../../../labs/lab7-project/types.ts';
import { seedNumber } from '../../../kit/wide/index.ts';
import type { Need } from './boot.ts';
import type { Cast, ProjectStory } from './project-story.ts';
import { varyBacklog } from './setup.ts';

/** A common read/write interface to the three services, which lets them share scenarios. */
export class Client {
  readonly story: ProjectStory;
  readonly workload: Workload;
  readonly #need: Need | undefined;
  /** The last value that this client saw for each key, used as the expected value in `cas`. */
  readonly #known = new Map<Key, Value>();
  #values = 0;

  constructor(story: ProjectStory, workload: Workload, need?: Need) {
    this.story = story;
    this.workload = workload;
    this.#need = need;
  }

  /** Starts the servers, and shuffles their IDs so that programs can't predict each one's role. */
  async startServers(count: number): Promise<Cast> {
    const setup = this.#need ? { need: this.#need } : {};
    const servers = await this.story.startServers(this.workload, count, setup);
    return this.story.dice.shuffled(servers) as unknown as Cast;
  }

  /**
   * Returns a unique value, so that each answer identifies one write. One early value may be the
   * empty string, except on the first ten seeds, to keep their reports easy to read.
   */
  nextValue(): Text {
    const seed = seedNumber(this.story);
    return ++this.#values === seed % 7 && seed > 10 ? '' : `v${this.#values}`;
  }

  /**
   * Makes a write before any fault, which elects a leader if the protocol needs one. The write has
   * a deadline, so a program can't avoid the faults by sleeping. Its latency becomes `story.pace`.
   */
  async warmUp(key: Key): Promise<void> {
    const { story } = this;
    const began = story.now();
    story.world.declareCalm();
    await this.write(story.dice.pick(story.servers), key);
    story.pace = story.now() - began;
    for (const write of varyBacklog(story))
      await this.overwrite(story.dice.pick(story.servers), ...write);
  }

  /** Reads a key. Consensus has no `get`, so it proposes a new value to learn the decision. */
  async read(node: NodeId, key: Key): Promise<void> {
    if (this.workload === 'consensus') return this.write(node, key);
    const found = await this.story.get(node, key);
    if (found !== undefined) this.#known.set(key, found);
  }

  async write(node: NodeId, key: Key, value = this.nextValue()): Promise<void> {
    if (this.workload === 'store' && this.story.dice.chance(0.5))
      return this.compete(node, key, value);
    return this.overwrite(node, key, value);
  }

  /** Writes with `put` (or `propose` for consensus), never with `cas`. */
  async overwrite(node: NodeId, key: Key, value = this.nextValue()): Promise<void> {
    if (this.workload === 'consensus') await this.story.propose(node, key, value);
    else if (await this.story.put(node, key, value)) this.#known.set(key, value);
  }

  /** Like `write`, but always uses `cas` on a store, so that concurrent writes conflict. */
  async compete(node: NodeId, key: Key, value = this.nextValue()): Promise<void> {
    if (this.workload !== 'store') return this.write(node, key, value);
    const expected = this.#known.get(key) ?? null;
    const found = await this.story.cas(node, key, expected, value);
    if (found !== undefined) this.#known.set(key, found === expected ? value : found);
  }

  /** Reads the key on each server in turn. There is no timeout, so use it only without faults. */
  async readAt(nodes: readonly NodeId[], key: Key): Promise<void> {
    for (const node of nodes) await this.read(node, key);
  }
}
