/** The network that the player controls: no message arrives until a move delivers it. */
import type { EventOf, NodeId, World } from '#harness';
import type { Datagram } from '../../../../labs/harness/data/datagram.ts';
import { Intervention } from '../../../../labs/harness/faults/interventions.ts';
import type { Flight } from '../../figures/run/flights.ts';
import { nameLink } from '../../figures/run/run-changes.ts';

export type Message = {
  readonly datagram: Datagram;
  readonly send: EventOf<'send'>;
  state: Flight['state'];
  readonly isCopy: boolean;
};

/** The simulator's number for a copy that was held back. */
const HELD_COPY = 2;

export class ManualNetwork {
  /** The messages that are in flight or held, and those that arrived or were lost in this move. */
  messages: Message[] = [];
  readonly cuts = new Set<string>();
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
    let send: EventOf<'send'>;
    world.observe((event) => {
      if (event.type === 'send') send = event;
    });
    const take = (datagram: Datagram): void => {
      const message: Message = { datagram, send, state: 'flying', isCopy: false };
      this.messages.push(message);
      if (this.isCut(datagram.from, datagram.to)) this.lose(message, 'cut');
    };
    world.network.interventions.push(new Intervention({}, take));
  }

  isCut(a: NodeId, b: NodeId): boolean {
    return this.cuts.has(nameLink(a, b));
  }

  listFlying(): Message[] {
    return this.messages.filter(({ state }) => state === 'flying');
  }

  forgetPast(): void {
    this.messages = this.messages.filter(({ state }) => state === 'flying' || state === 'held');
  }

  deliver(message: Message): void {
    message.state = 'arrived';
    this.#world.network.release(message.datagram, message.isCopy ? HELD_COPY : 0);
  }

  lose(message: Message, why: 'blocked' | 'cut' = 'blocked'): void {
    const { id, from, to } = message.datagram;
    message.state = 'lost';
    this.#world.emit({ at: this.#world.now(), type: 'drop', id, from, to, why });
  }

  holdCopy(message: Message): void {
    this.messages.push({ ...message, state: 'held', isCopy: true });
  }

  /** Cuts a link, which loses the messages in flight on it but not the held ones. */
  cut(a: NodeId, b: NodeId): void {
    this.cuts.add(nameLink(a, b));
    for (const message of this.listFlying())
      if (this.isCut(message.send.node, message.send.to)) this.lose(message, 'cut');
  }

  heal(a: NodeId, b: NodeId): void {
    this.cuts.delete(nameLink(a, b));
  }
}
