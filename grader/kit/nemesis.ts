import {
  unreliableLink,
  reliableLink,
  type FaultKind,
  type FaultPlan,
  type Intervention,
  type LinkDials,
  type DatagramFilter,
  type Millis,
  type NodeId,
  type Plain,
  type Trigger,
  type World,
} from '#harness';

/** A fault that goes on until it is ended. */
export type OngoingFault = { end(): void };

/** The nemesis makes things go wrong. Its verbs come in pairs: what it begins it can end. */
export class Nemesis {
  readonly #world: World;
  #endFaults = new Set<() => void>();
  #interventions = new Set<Intervention>();
  #triggers = 0;

  constructor(world: World) {
    this.#world = world;
  }

  /** Begins a fault now. */
  beginFault(fault: FaultKind, lasting: { for?: Millis } = {}): OngoingFault {
    const end = this.#world.beginFault(fault, lasting);
    this.#endFaults.add(end);
    return {
      end: () => {
        this.#endFaults.delete(end);
        end();
      },
    };
  }

  /** Ends the life of a node; it stays down until `end`, or for so many ms. */
  crash(node: NodeId, options: { for?: Millis } = {}): OngoingFault {
    return this.beginFault({ kind: 'crash', node }, options);
  }

  /** Freezes a node until `end`. */
  pause(node: NodeId): OngoingFault {
    return this.beginFault({ kind: 'pause', node });
  }

  /** Blocks all messages to and from a node until `end`. */
  isolate(node: NodeId): OngoingFault {
    return this.beginFault({ kind: 'isolate', node });
  }

  /** Cuts both directions between two nodes. */
  cut(a: NodeId, b: NodeId): OngoingFault {
    return this.beginFault({ kind: 'halves', groups: [[a], [b]] });
  }

  /** Blocks messages in one direction until `end`. */
  cutOneWay(from: NodeId, to: NodeId): OngoingFault {
    return this.beginFault({ kind: 'one-way', from: [from], to: [to] });
  }

  /** Lets the timers of a node fire now, until it sends something. The fault ends by itself. */
  timeOut(node: NodeId): void {
    this.beginFault({ kind: 'timeout', node });
  }

  /** Does something at a moment that the harness sees. */
  beginFaultWhen(trigger: Trigger, fault: FaultKind, lasting: Millis): void {
    this.#world.schedulePlan([
      { ...fault, id: `t${++this.#triggers}`, when: trigger, for: lasting },
    ]);
  }

  /**
   * Ends a life at the end of its next save, or of the first that brought something about: what it
   * did after that save is never seen.
   */
  crashAtEndOfSave(node: NodeId, lasting: Millis, broughtAbout = (): boolean => true): void {
    let armed = true;
    this.#world.observe((event) => {
      if (!armed || event.type !== 'durable' || event.node !== node || !broughtAbout()) return;
      armed = false;
      this.crash(node, { for: lasting });
    });
  }

  /** Schedules faults by time or by event. `endAllFaults` doesn't cancel them. */
  schedulePlan(plan: FaultPlan): void {
    this.#world.schedulePlan(plan);
  }

  #intervene(intervention: Intervention): Intervention {
    this.#interventions.add(intervention);
    return intervention;
  }

  /** Loses the datagrams that match, all or the first `times`. */
  drop(match: DatagramFilter): Intervention {
    return this.#intervene(this.#world.intervene({ kind: 'block' }, match));
  }

  /** Keeps the datagrams that match until they are released. */
  hold(match: DatagramFilter): Intervention {
    return this.#intervene(this.#world.intervene({ kind: 'hold' }, match));
  }

  /** Keeps a copy of each that matches; the datagram itself goes on. */
  holdCopy(match: DatagramFilter): Intervention {
    return this.#intervene(this.#world.intervene({ kind: 'hold', copy: true }, match));
  }

  /** Delays the matching messages by `by` ms. */
  delay(match: DatagramFilter, by: Millis): Intervention {
    return this.#intervene(this.#world.intervene({ kind: 'delay', by }, match));
  }

  /** Puts another message in the place of each that matches; undefined leaves it. */
  tamper(match: DatagramFilter, change: (message: Plain) => Plain | undefined): Intervention {
    return this.#intervene(this.#world.intervene({ kind: 'tamper', change }, match));
  }

  /** Sends in another's name. */
  forge(from: NodeId, to: NodeId, message: Plain, after: Millis = 1): void {
    this.#world.forge(from, to, message, after);
  }

  /** Sets the dials of all links. */
  setDials(dials: Partial<LinkDials>): void {
    this.beginFault({ kind: 'dials', dials });
  }

  /** Makes all links lose 10% of messages, duplicate 2%, and take up to 27 ms. */
  makeUnreliable(): void {
    this.setDials(unreliableLink);
  }

  /** Ends all that it began, but not what a plan has still to do: the world is calm from now on. */
  endAllFaults(): void {
    for (const end of [...this.#endFaults].toReversed()) end();
    this.#endFaults.clear();
    for (const one of this.#interventions) {
      one.lift();
      one.release();
    }
    this.#interventions.clear();
    this.#world.setDials(reliableLink);
    this.#world.declareCalm();
  }
}
