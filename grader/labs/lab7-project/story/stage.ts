/**
 * What a story can arrange without knowing the protocol: which servers talk, and how far a value
 * gets. A program that hides its values in its messages only meets a milder story.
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
  /** The first is mostly the one that has sent most so far: the leader, if there is one. */
  readonly cast: Cast;
  readonly #group: Group;
  readonly #hasRestarts: boolean;

  constructor(client: Client, cast: Cast, hasRestarts: boolean) {
    this.client = client;
    this.story = client.story;
    this.cast = cast;
    this.#group = limitToGroup(client.story, cast);
    this.#hasRestarts = hasRestarts;
  }

  /** The size of a bare majority. */
  get majority(): number {
    return Math.floor(this.cast.length / 2) + 1;
  }

  /** From now on, all other messages are lost. */
  letTalk(members: readonly NodeId[]): void {
    this.#group.members = members;
    const who =
      members.length === this.cast.length ? 'All servers' : `Only ${members.toSorted().join(', ')}`;
    this.story.note(`${who} can communicate now.`);
  }

  /** Lets a bare majority talk that has these servers and, if that is possible, not those. */
  letMajorityTalk(wanted: readonly NodeId[], unwanted: readonly NodeId[] = []): readonly NodeId[] {
    const others = this.story.dice.shuffled(this.cast).filter((id) => !unwanted.includes(id));
    const members = [...new Set([...wanted, ...others, ...unwanted])].slice(0, this.majority);
    this.letTalk(members);
    return members;
  }

  /** Waits until a message has been taken, and those that left with it have arrived. */
  async untilTaken(intervention: Intervention): Promise<void> {
    await this.story.waitUntil(() => intervention.count > 0, ANSWER_TIME);
    await this.story.sleep(8);
  }

  /** Only in the step about restarts. */
  async restart(nodes: readonly NodeId[]): Promise<void> {
    if (this.#hasRestarts) await Promise.all(nodes.map((node) => this.story.restart(node)));
  }

  /** Reads within some majorities. Unless a final check follows, heals and reads again. */
  async finish(): Promise<void> {
    const { story, client } = this;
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
