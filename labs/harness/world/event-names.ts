import type { Plain } from '../env.ts';
import { isFields, type Fields } from '../data/fields.ts';
import type { DatagramName, MatchDatagram, NameMessage } from '../replay/script.ts';
import type { EventOf, MessageId, TraceEvent } from './trace.ts';

/** Returns a function that counts the occurrences of each key, starting at 1. */
function createCounter(): (key: string) => number {
  const counts = new Map<string, number>();
  return (key) => {
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return count;
  };
}

/** Names a message by its `kind` and `method` fields, if it has them. */
export const defaultMessageName: NameMessage = (message: Plain) => {
  const { kind, method }: Fields = isFields(message) ? message : {};
  return [kind, method].filter((word) => typeof word === 'string').join(' ');
};

/** Gives events stable names for replay: `durable bank #3` is node `bank`'s third durable save. */
export class EventNames {
  readonly #nameMessage: NameMessage;
  readonly #toRecordedName: MatchDatagram;
  readonly #countOf = createCounter();
  readonly #datagrams = new Map<MessageId, DatagramName>();

  constructor(nameMessage: NameMessage, toRecordedName: MatchDatagram = (name) => name) {
    this.#toRecordedName = toRecordedName;
    this.#nameMessage = nameMessage;
  }

  /** Returns the name of a sent datagram: its link, its message's name and its occurrence. */
  datagramKey(id: MessageId): DatagramName {
    return this.#datagrams.get(id) ?? '';
  }

  /** Returns an event's name. Call it exactly once for each event, in order. */
  nameEvent(event: TraceEvent): string {
    const what = this.#describeEvent(event);
    return `${what} #${this.#countOf(what)}`;
  }

  #describeEvent(event: TraceEvent): string {
    if (event.type === 'send') this.#nameDatagram(event);
    if ('id' in event && typeof event.id === 'number')
      return `${event.type} ${this.datagramKey(event.id)}`;
    if (event.type === 'fault') return `fault ${event.phase} ${event.id}`;
    return 'node' in event ? `${event.type} ${event.node}` : event.type;
  }

  #nameDatagram({ id, at, node: from, to, message, forged }: EventOf<'send'>): void {
    const name = `${from}>${to} ${forged ? 'forged' : this.#nameMessage(message, from, to)}`;
    this.#datagrams.set(id, this.#toRecordedName(`${name} ${this.#countOf(name)}`, at));
  }
}
