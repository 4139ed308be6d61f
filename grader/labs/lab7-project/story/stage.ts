/**
 * Protocol-independent controls for stories: which servers can communicate, and which receive a
 * value. If a program encodes values so that we can't recognize them, the test only gets easier.
 */
import type { Intervention, NodeId, Plain } from '#harness';
import { ANSWER_TIME, type Text } from '../../../../labs/lab7-project/types.ts';
import { containsText } from '../../../kit/state-changes.ts';
import { limitToGroup, type Group } from '../../../kit/wide/index.ts';
import type { Client } from './client.ts';
import type { Cast, ProjectStory } from './project-story.ts';

export const KEY = 'x';

export const carries = (message: Plain, value: Text): boolean =>
  containsText(message, (text) => (value === '' ? text === '' : text.includes(value)));

export class Stage {
  readonly client: Client;
  readonly story: ProjectStory;
  /**
   * The servers. On most seeds, the first is the likely leader: it sent the most during warm-up.
   */
  readonly cast: Cast;
  readonly #group: Group;
  readonly #hasRestarts: boolean;
  /** Whether the plot has ended all faults, after which `letTalk` has no effect. */
  #isHealed = false;

  constructor(client: Client, cast: Cast, hasRestarts: boolean) {
    this.client = client;
    this.story = client.story;
    this.cast = cast;
    this.#group = limitToGroup(client.story, cast);
    this.#hasRestarts = hasRestarts;
    this.story.on('calm', () => (this.#isHealed = true));
  }

  /** The size of a bare majority. */
  get majority(): number {
    return Math.floor(this.cast.length / 2) + 1;
  }

  /** From now on, only these servers can communicate with each other. */
  letTalk(members: readonly NodeId[]): void {
    this.#group.members = members;
    const who =
      members.length === this.cast.length ? 'All servers' : `Only ${members.toSorted().join(', ')}`;
    this.story.note(`${members.length === 0 ? 'No servers' : who} can communicate now.`);
  }

  /** Connects only a bare majority that includes `wanted` and, if possible, excludes `unwanted`. */
  letMajorityTalk(wanted: readonly NodeId[], unwanted: readonly NodeId[] = []): readonly NodeId[] {
    const others = this.story.dice.shuffled(this.cast).filter((id) => !unwanted.includes(id));
    const members = [...new Set([...wanted, ...others, ...unwanted])].slice(0, this.majority);
    this.letTalk(members);
    return members;
  }

  /** Waits until a message is intercepted, then lets the rest of the same broadcast arrive. */
  async untilIntercepted(intervention: Intervention): Promise<void> {
    await this.story.waitUntil(() => intervention.count > 0, ANSWER_TIME);
    await this.story.sleep(8);
  }

  /** Restarts these servers if the scenario allows restarts. Otherwise, does nothing. */
  async restart(nodes: readonly NodeId[]): Promise<void> {
    if (this.#hasRestarts) await Promise.all(nodes.map((node) => this.story.restart(node)));
  }

  /**
   * Reads from two random majorities, if all servers are up and the program claims `loss`. Unless a
   * final check follows, it then ends all faults and reads again. Does nothing if a final check
   * follows and the plot has already ended the faults.
   */
  async finish(): Promise<void> {
    const { story, client } = this;
    if (this.#isHealed && story.hasFinalCheck) return;
    const left = story.dice.shuffled(this.cast).filter((node) => story.isUp(node));
    if (left.length === this.cast.length && story.isClaimed('loss'))
      for (const node of left.slice(-2)) {
        this.letMajorityTalk([node]);
        await story.waitFor(client.read(node, KEY), 600);
      }
    if (story.hasFinalCheck) return;
    await story.heal();
    await client.readAt(left.slice(0, 3), KEY);
  }
}

/** Starts the servers, and makes a first write, which elects a leader if the protocol needs one. */
export async function openStage(client: Client, size: number, hasRestarts = false): Promise<Stage> {
  const { story } = client;
  const servers = await client.startServers(size);
  const sent = new Map<NodeId, number>();
  const count = (node: NodeId): number => sent.get(node) ?? 0;
  story.on('send', ({ node }) => sent.set(node, count(node) + 1));
  const key = client.workload === 'consensus' ? 'first' : KEY;
  await client.warmUp(key);
  await story.sleep(10);
  const cast = story.dice.chance(0.8) ? servers.toSorted((a, b) => count(b) - count(a)) : servers;
  return new Stage(client, cast as unknown as Cast, hasRestarts);
}
