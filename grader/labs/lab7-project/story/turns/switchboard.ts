/** Delivers or duplicates messages between connected servers, and holds or drops all others. */
import type { Intervention, NodeId } from '#harness';
import { kindOfMessage } from '../../../../kit/wide/event-kinds.ts';
import type { ProjectStory } from '../project-story.ts';

export type Links = (from: NodeId, to: NodeId) => boolean;
type Fate = 'passes' | 'copied' | 'held' | 'lost';

export class Switchboard {
  #links: Links = () => true;
  #fate: Fate = 'passes';
  /**
   * The kinds of message sent on each link since the links last changed. Only the first message of
   * each kind may be held or copied, so retries are skipped.
   */
  readonly #seen = new Set<string>();
  readonly #story: ProjectStory;
  readonly #waiting: readonly Intervention[];

  /**
   * @param onMessage called for each message on a working link; it may still disconnect the link
   */
  constructor(story: ProjectStory, onMessage: (from: NodeId, kind: string) => void) {
    const { dice, nemesis } = story;
    const [holds, copies] = [dice.pick([0.3, 1, 1]), dice.pick([0, 0, 0.3, 0.8])];
    const has = (fate: Fate) => ({ where: () => this.#fate === fate });
    this.#story = story;
    nemesis.drop(has('lost'));
    this.#waiting = [nemesis.hold(has('held')), nemesis.holdCopy(has('copied'))];
    story.on('send', ({ node, to, message }) => {
      const kind = kindOfMessage(message);
      if (this.#links(node, to)) onMessage(node, kind);
      const passes = this.#links(node, to);
      const name = `${node} ${to} ${kind}`;
      const isKept = !this.#seen.has(name) && dice.chance(passes ? copies : holds);
      this.#seen.add(name);
      this.#fate = passes ? (isKept ? 'copied' : 'passes') : isKept ? 'held' : 'lost';
    });
  }

  connect(links: Links): void {
    this.#links = links;
    this.#seen.clear();
  }

  /** Delivers all or some of the held messages that are addressed to these servers. */
  release(to: readonly NodeId[]): void {
    const { dice } = this.#story;
    const share = dice.pick([0.3, 1]);
    for (const one of this.#waiting) one.release({ to, where: () => dice.chance(share) });
  }
}
