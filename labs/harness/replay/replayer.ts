import type { NodeId, Plain } from '../env.ts';
import type { Fate } from '../faults/fates.ts';
import type { Datagram } from '../data/datagram.ts';
import type { BootNode } from '../world/boot.ts';
import { EventNames } from '../world/event-names.ts';
import type {
  ScriptAction,
  DatagramName,
  MatchDatagram,
  NameMessage,
  Script,
  ScriptStep,
} from './script.ts';
import type { World } from '../world/world.ts';

const MICROS_PER_MS = 1000;

type TimedStep = ScriptStep & { readonly after: number };
const isTimed = (step: ScriptStep): step is TimedStep => step.after !== undefined;
const toMicros = ({ at }: ScriptStep): number => Math.round(at * MICROS_PER_MS);

/**
 * Replays a recorded run: the scenario's steps, and each datagram's *fate* (loss or delay). A step
 * is triggered by a fixed time, a numbered event (`durable bank #3`: node `bank`'s third durable
 * save), or an unnumbered event (`durable bank`: the first such save at or after the step's time).
 */
export class Replayer {
  readonly #world: World;
  readonly #boot: (node: NodeId, role: Plain) => BootNode;
  readonly #eventNames: EventNames;
  readonly #timedSteps: readonly TimedStep[]; // The steps that run at a fixed time, in order.
  #nextTimedIndex = 0;
  readonly #stepsByEvent = new Map<string, ScriptStep[]>();
  /** The steps with an unnumbered trigger that haven't run yet. */
  #waitingSteps: readonly ScriptStep[];
  readonly #fates: ReadonlyMap<DatagramName, Fate>;
  /** When each step with a numbered trigger ran, which may be earlier than its recorded time. */
  readonly tiedSteps = new Map<ScriptStep, number>();
  readonly #heldDatagrams = new Map<DatagramName, Datagram>();

  /** `boot` recreates a node's boot function from the node's recorded configuration (`role`). */
  constructor(
    world: World,
    { steps, fates }: Pick<Script, 'steps' | 'fates'>,
    nameMessage: NameMessage,
    boot: (node: NodeId, role: Plain) => BootNode,
    matchDatagram?: MatchDatagram,
  ) {
    this.#world = world;
    this.#boot = boot;
    this.#eventNames = new EventNames(nameMessage, matchDatagram);
    this.#fates = new Map(fates);
    this.#timedSteps = steps.filter(isTimed);
    this.#waitingSteps = steps.filter(({ on }) => on !== undefined && !on.includes('#'));
    for (const step of steps) {
      if (step.on === undefined || !step.on.includes('#')) continue;
      this.#stepsByEvent.set(step.on, [...(this.#stepsByEvent.get(step.on) ?? []), step]);
    }
    world.network.recordedFates = { find: (datagram) => this.#findFate(datagram) };
    world.observe((event) => {
      const eventName = this.#eventNames.nameEvent(event);
      for (const step of this.#stepsByEvent.get(eventName) ?? []) {
        this.tiedSteps.set(step, event.at);
        this.#perform(step.action);
      }
      if (this.#waitingSteps.length > 0)
        this.#runWaitingSteps(eventName.slice(0, eventName.lastIndexOf(' #')));
    });
    const { kernel } = world;
    kernel.hooks = { ...kernel.hooks, afterEvent: () => this.#runDueSteps() };
    for (const at of new Set(this.#timedSteps.map(toMicros)))
      kernel.scheduleStoryEvent(at, () => (this.#runDueSteps(), false), true);
  }

  #findFate(datagram: Datagram): Fate | undefined {
    const name = this.#eventNames.datagramKey(datagram.id);
    const fate = this.#fates.get(name);
    if (fate?.held) this.#heldDatagrams.set(name, datagram);
    return fate;
  }

  /**
   * Runs the fixed-time steps that are due. Several simulator events can share a step's timestamp.
   * `step.after` is how many of them run before the step; if there are fewer, they all do.
   */
  #runDueSteps(): void {
    const { kernel } = this.#world;
    for (;;) {
      const step = this.#timedSteps[this.#nextTimedIndex];
      if (!step || toMicros(step) > kernel.now) return;
      const mustWait = toMicros(step) === kernel.now && kernel.eventsThisInstant < step.after;
      if (mustWait && kernel.nextEventAt === kernel.now) return;
      this.#nextTimedIndex++;
      this.#world.currentLife = undefined; // The scenario is acting, not a node.
      this.#perform(step.action);
    }
  }

  /** Runs the due steps that are waiting for an event with this name. */
  #runWaitingSteps(name: string): void {
    const now = this.#world.kernel.now;
    const due = this.#waitingSteps.filter((step) => step.on === name && toMicros(step) <= now);
    if (due.length === 0) return;
    this.#waitingSteps = this.#waitingSteps.filter((step) => !due.includes(step));
    for (const { action } of due) this.#perform(action);
  }

  #perform(action: ScriptAction): void {
    const world = this.#world;
    switch (action.do) {
      case 'add':
        return world.addNode(action.node, this.#boot(action.node, action.role), action.role);
      case 'start':
        return world.startNode(action.node);
      case 'invoke':
        return void world.invoke(action.node, action.method, ...action.args);
      case 'begin':
        return void world.beginFault(action.fault, action);
      case 'end':
        return world.endFault(action.id);
      case 'plan':
        return world.schedulePlan(action.plan);
      case 'dials':
        return world.setDials(action.dials);
      case 'forge':
        return world.forge(action.from, action.to, action.message, action.after);
      case 'release':
        return this.#release(action.datagram, action.copy);
      case 'calm':
        return world.declareCalm();
      case 'note':
        return world.note(action.text);
      case 'finish':
        return world.finish();
      default:
        return action satisfies never;
    }
  }

  #release(name: DatagramName, copy: number): void {
    const datagram = this.#heldDatagrams.get(name);
    this.#heldDatagrams.delete(name);
    if (datagram) this.#world.network.release(datagram, copy);
  }
}
