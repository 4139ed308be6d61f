import type { NodeId } from '#harness';
import type { Key, Text, Value, Workload } from '../../../../labs/lab7-project/types.ts';
import { seedNumber } from '../../../kit/wide/index.ts';
import type { Need } from './boot.ts';
import type { Cast, ProjectStory } from './project-story.ts';
import { varyBacklog } from './setup.ts';

/** Reads and writes in the words of any of the three services, so that they share their worlds. */
export class Client {
  readonly story: ProjectStory;
  readonly workload: Workload;
  readonly #need: Need | undefined;
  /** What a cas expects: the last value that this client knows a key to have held. */
  readonly #known = new Map<Key, Value>();
  #values = 0;

  constructor(story: ProjectStory, workload: Workload, need?: Need) {
    this.story = story;
    this.workload = workload;
    this.#need = need;
  }

  /** Returns the servers in a drawn order, so that no program can count on the part of n1. */
  async startServers(count: number): Promise<Cast> {
    const setup = this.#need ? { need: this.#need } : {};
    const servers = await this.story.startServers(this.workload, count, setup);
    return this.story.dice.shuffled(servers) as unknown as Cast;
  }

  /**
   * No two writes have the same value, so each answer names one write. After the first seeds, whose
   * reports are easier to read without it, one of the first values may be the empty text.
   */
  nextValue(): Text {
    const seed = seedNumber(this.story);
    return ++this.#values === seed % 7 && seed > 10 ? '' : `v${this.#values}`;
  }

  /**
   * A write before any fault, which elects a leader if the protocol needs one. Its answer is due,
   * so a program cannot sleep through the story, and its time tells the story the program's pace.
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

  /** A decision is read by proposing something else. */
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

  /** A write that, in a store, takes effect whatever the key holds. */
  async overwrite(node: NodeId, key: Key, value = this.nextValue()): Promise<void> {
    if (this.workload === 'consensus') await this.story.propose(node, key, value);
    else if (await this.story.put(node, key, value)) this.#known.set(key, value);
  }

  /** A write of which, in a store, at most one of two rivals may succeed. */
  async compete(node: NodeId, key: Key, value = this.nextValue()): Promise<void> {
    if (this.workload !== 'store') return this.write(node, key, value);
    const expected = this.#known.get(key) ?? null;
    const found = await this.story.cas(node, key, expected, value);
    if (found !== undefined) this.#known.set(key, found === expected ? value : found);
  }

  /** One after the other, in a calm world. */
  async readAt(nodes: readonly NodeId[], key: Key): Promise<void> {
    for (const node of nodes) await this.read(node, key);
  }
}
