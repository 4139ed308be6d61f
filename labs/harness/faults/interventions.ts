import type { Millis, NodeId, Plain } from '../env.ts';
import type { Datagram } from '../data/datagram.ts';
import { isFields } from '../data/fields.ts';

/** Selects datagrams. A datagram must match every field that is set. */
export type DatagramFilter = {
  readonly from?: NodeId | readonly NodeId[];
  readonly to?: NodeId | readonly NodeId[];
  /** Matches the message's `kind` field. */
  readonly kind?: string;
  /** Matches the message's `method` field. */
  readonly method?: string;
  /** The datagram's 0-based index on its link. */
  readonly number?: number;
  /** A custom predicate. Not available in fault plans, which must be serializable. */
  readonly where?: (message: Plain, from: NodeId, to: NodeId) => boolean;
  /** Ignore this many matches first. */
  readonly skip?: number;
  /** Stop after this many matches. */
  readonly times?: number;
  /** Says that only some designs send such a datagram, so the filter may never match. */
  readonly optional?: boolean;
};

export type InterventionKind =
  | { readonly kind: 'block' }
  /** Holds datagrams until released. With `copy`, holds a copy and lets the original through. */
  | { readonly kind: 'hold'; readonly copy?: boolean }
  | { readonly kind: 'delay'; readonly by: Millis }
  /** Replaces the message with the result of `change`, unless that is undefined. */
  | {
      readonly kind: 'tamper';
      readonly change: (
        message: Plain,
        datagram: { from: NodeId; to: NodeId },
      ) => Plain | undefined;
    };

export type DatagramActions = {
  drop(datagram: Datagram): void;
  hold(datagram: Datagram, copied: boolean): void;
  /** `copy` is 0 for the original, or 2 for a held copy. (The network uses 1 for a duplicate.) */
  release(datagram: Datagram, copy: number): void;
  forward(datagram: Datagram, delay?: Millis): void;
  replace(datagram: Datagram, message: Plain): void;
};

const includesNode = (name: NodeId, filter: NodeId | readonly NodeId[] | undefined): boolean =>
  filter === undefined || (typeof filter === 'string' ? filter === name : filter.includes(name));

const readField = (message: Plain, name: string): unknown =>
  isFields(message) ? message[name] : undefined;

/** Whether a message matches a filter, ignoring `number`, `skip` and `times`. */
export function matchesDatagram(
  match: DatagramFilter,
  from: NodeId,
  to: NodeId,
  message: Plain,
): boolean {
  return (
    includesNode(from, match.from) &&
    includesNode(to, match.to) &&
    (match.kind === undefined || readField(message, 'kind') === match.kind) &&
    (match.method === undefined || readField(message, 'method') === match.method) &&
    (match.where === undefined || match.where(message, from, to))
  );
}

/** Intercepts matching datagrams to drop, hold, delay or alter them, until `lift` is called. */
export class Intervention {
  /** The number of datagrams intercepted so far. */
  count = 0;
  #matchCount = 0;
  #lifted = false;
  readonly #match: DatagramFilter;
  readonly handle: (datagram: Datagram) => void;
  readonly #release: (match: DatagramFilter) => void;

  constructor(
    match: DatagramFilter,
    act: (datagram: Datagram) => void,
    release: (match: DatagramFilter) => void = () => {},
  ) {
    this.#match = match;
    this.handle = act;
    this.#release = release;
  }

  intercepts({ from, to, number, packed }: Datagram): boolean {
    if (this.#lifted || (this.#match.number ?? number) !== number) return false;
    if (!matchesDatagram(this.#match, from, to, packed.value)) return false;
    const nth = this.#matchCount++;
    const skip = this.#match.skip ?? 0;
    if (nth < skip || nth >= skip + (this.#match.times ?? Number.POSITIVE_INFINITY)) return false;
    this.count++;
    return true;
  }

  /**
   * Delivers the held datagrams now, in the order they were sent. New ones are still intercepted.
   * @param match deliver only the datagrams that match
   */
  release(match: Omit<DatagramFilter, 'number' | 'skip' | 'times'> = {}): void {
    this.#release(match);
  }

  /** Stops intercepting. Datagrams that are already held stay held until `release`. */
  lift(): void {
    this.#lifted = true;
  }
}

type InterventionFactories = {
  [K in InterventionKind as K['kind']]: (
    kind: K,
    match: DatagramFilter,
    actions: DatagramActions,
  ) => Intervention;
};

export const interventionFactories: InterventionFactories = {
  block: (_kind, match, actions) => new Intervention(match, actions.drop),
  delay: ({ by }, match, actions) =>
    new Intervention(match, (datagram) => actions.forward(datagram, by)),
  hold: ({ copy }, match, actions) => {
    let held: Datagram[] = [];
    const act = (datagram: Datagram): void => {
      held.push(datagram);
      actions.hold(datagram, copy ?? false);
      if (copy) actions.forward(datagram);
    };
    return new Intervention(match, act, (filter) => {
      const all = held;
      const released = new Set(
        all.filter(({ from, to, packed }) => matchesDatagram(filter, from, to, packed.value)),
      );
      held = all.filter((datagram) => !released.has(datagram));
      for (const datagram of released) actions.release(datagram, copy ? 2 : 0);
    });
  },
  tamper: ({ change }, match, actions) =>
    new Intervention(match, (datagram) => {
      const message = change(datagram.packed.value, datagram);
      if (message === undefined) actions.forward(datagram);
      else actions.replace(datagram, message);
    }),
};
