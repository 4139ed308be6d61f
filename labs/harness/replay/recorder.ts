import type { Millis } from '../env.ts';
import type { Fate } from '../faults/fates.ts';
import type { Datagram, LinkDials } from '../data/datagram.ts';
import { EventNames } from '../world/event-names.ts';
import type { ScriptAction, DatagramName, NameMessage, Script, ScriptStep } from './script.ts';
import type { TraceEvent } from '../world/trace.ts';
import type { WorldCore } from '../world/world-core.ts';
import type { Network } from '../world/network.ts';

/**
 * Records a run as a `Script`, so that it can be replayed without its scenario. A script holds the
 * scenario's actions and each datagram's `Fate`: whether and when the network delivered it.
 */
export class Recorder {
  readonly #world: WorldCore;
  readonly #initialLinkSettings: LinkDials;
  readonly #eventNames: EventNames;
  /** The names of the events being emitted. There may be several, since emits can nest. */
  readonly #currentEvents = new Map<TraceEvent, string>();
  readonly #steps: ScriptStep[] = [];
  readonly #fates = new Map<DatagramName, Fate>();
  /** IDs of faults still waiting for their triggers, and the start times of those that fired. */
  readonly #waitingFaults = new Set<string>();
  readonly #fired: [string, Millis][] = [];

  /** Attaches to the simulator. Call this before adding nodes or faults, or they are missed. */
  constructor(world: WorldCore & { readonly network: Network }, nameMessage: NameMessage) {
    this.#world = world;
    this.#initialLinkSettings = world.network.dials;
    this.#eventNames = new EventNames(nameMessage);
    world.recorder = this;
    world.network.fateRecorder = {
      recordFate: (datagram, fate) => this.#recordFate(datagram, fate),
      recordRelease: ({ id }, copy) =>
        this.recordAction({ do: 'release', datagram: this.#eventNames.datagramKey(id), copy }),
    };
  }

  /** Called before an event is passed to observers. */
  beforeEvent(event: TraceEvent): void {
    this.#currentEvents.set(event, this.#eventNames.nameEvent(event));
    if (event.type === 'fault' && this.#waitingFaults.delete(event.id))
      this.#fired.push([event.id, event.at]);
  }

  afterEvent(event: TraceEvent): void {
    this.#currentEvents.delete(event);
  }

  /** Records an action with its cause (`on`), or else its position at this instant (`after`). */
  recordAction(action: ScriptAction): void {
    if (action.do === 'plan')
      for (const { when, id } of action.plan) if (when) this.#waitingFaults.add(id);
    const { kernel, currentEvent } = this.#world;
    const at = this.#world.now();
    const on = currentEvent && this.#currentEvents.get(currentEvent);
    if (on === undefined) this.#steps.push({ at, after: kernel.eventsThisInstant, action });
    else this.#steps.push({ at, on, action });
  }

  #recordFate({ id }: Datagram, fate: Fate): void {
    const name = this.#eventNames.datagramKey(id);
    this.#fates.set(name, { ...this.#fates.get(name), ...fate });
  }

  get script(): Script {
    const { seed, disk, limits } = this.#world;
    const fates = [...this.#fates];
    const network = this.#initialLinkSettings;
    return { seed, network, disk, limits, steps: this.#steps, fired: this.#fired, fates };
  }
}
