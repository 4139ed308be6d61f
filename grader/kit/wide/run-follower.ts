/** Lets a scenario (a test) inject faults in response to what nodes do, not at fixed times. */
import {
  createDice,
  type Dice,
  type EventOf,
  type Millis,
  type NodeId,
  type Plain,
  type TraceEvent,
} from '#harness';
import type { Story } from '../story.ts';
import { kindOfMessage, kindOfSave } from './event-kinds.ts';

/** The event types that can trigger a fault. */
type TriggerType = 'send' | 'deliver' | 'save' | 'durable';
export type TriggerEvent = EventOf<TriggerType>;

/** An event that was picked at random as the time to inject a fault. */
export type Moment = {
  readonly event: TriggerEvent;
  readonly node: NodeId;
  /** For example, `send rpc-reply AppendEntries success=false` or `durable log snapshot`. */
  readonly kind: string;
  /** How many events of this kind have occurred, including this one. */
  readonly nth: number;
};

/**
 * Controls which events trigger a fault. Events are sampled by kind, which is the event's type plus
 * the shape of its data.
 */
export type MomentOptions = {
  /** The event types to react to. Defaults to all four. */
  readonly after?: readonly TriggerType[];
  readonly where?: (event: TriggerEvent) => boolean;
  /**
   * The probability of picking the nth event of a kind. By default it decreases as n grows, which
   * favors rare kinds.
   */
  readonly chance?: (nth: number, kind: string) => number;
  /** Classifies messages, overriding the default classification by shape. */
  readonly kindOf?: (message: Plain) => string;
};

const ALL_TRIGGER_TYPES: readonly TriggerType[] = ['send', 'deliver', 'save', 'durable'];
/**
 * The maximum number of event kinds to track. Any further kinds are grouped as `other`. Without a
 * limit, payload data that looks like a message type could make every message its own kind.
 */
const MAX_KINDS = 200;

const observerCounts = new WeakMap<Story, number>();

/**
 * Observes a run and calls back when it's time for a fault, until the scenario ends all faults (the
 * `calm` event) or calls `stop`. Callbacks inject faults through `story`, the scenario's API, so
 * those faults are recorded, replayed and minimized like any others.
 */
export class RunFollower {
  readonly story: Story;
  /** A separate generator, so that picking faults doesn't change the scenario's random choices. */
  readonly dice: Dice;
  readonly #until: Millis;
  #isStopped = false;

  constructor(story: Story, duration: Millis) {
    const index = (observerCounts.get(story) ?? 0) + 1;
    observerCounts.set(story, index);
    this.story = story;
    this.dice = createDice(story.seed, `follower ${index}`);
    this.#until = story.now() + duration;
    story.on('calm', () => this.stop());
  }

  get isActive(): boolean {
    return !this.#isStopped && this.story.now() < this.#until;
  }

  /** Stops injecting faults. Active faults last until they expire or until `endAllFaults`. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Like `story.on`, but only while this observer is active. */
  on<T extends TraceEvent['type']>(type: T, listener: (event: EventOf<T>) => void): void {
    this.story.on(type, (event) => {
      if (this.isActive) listener(event);
    });
  }

  /** Calls `action` in a separate event after `ms`, if this observer is still active. */
  after(ms: Millis, action: () => void): void {
    void this.story.sleep(ms).then(() => this.isActive && action());
  }

  /** Calls `action` after a random delay of up to `within` ms, biased toward short delays. */
  soon(within: Millis, action: () => void): void {
    this.after(this.dice.uniform() ** 2 * within, action);
  }

  /** Calls `action` whenever `read` returns a new maximum, such as a higher election term. */
  onRise<T extends TraceEvent['type']>(
    type: T,
    read: (event: EventOf<T>) => number | undefined,
    action: (event: EventOf<T>) => void,
  ): void {
    let highest = -Infinity;
    this.on(type, (event) => {
      const value = read(event);
      if (value === undefined || !(value > highest)) return;
      highest = value;
      action(event);
    });
  }

  /** Calls `action` synchronously for a random sample of each kind of message and save. */
  atEachKind(options: MomentOptions, action: (moment: Moment) => void): void {
    const chanceScale = this.dice.pick([0.2, 0.5, 1]);
    const { after = ALL_TRIGGER_TYPES, where, kindOf = kindOfMessage } = options;
    const { chance = (nth: number) => chanceScale / (nth + 2) } = options;
    const countByKind = new Map<string, number>();
    const listener = (event: TriggerEvent): void => {
      if (where?.(event) === false || (event.type === 'send' && event.forged)) return;
      const shape = 'cells' in event ? kindOfSave(event.cells) : kindOf(event.message);
      const ownKind = `${event.type} ${shape}`;
      const kind = countByKind.has(ownKind) || countByKind.size < MAX_KINDS ? ownKind : 'other';
      const nth = (countByKind.get(kind) ?? 0) + 1;
      countByKind.set(kind, nth);
      if (this.dice.chance(chance(nth, kind))) action({ event, node: event.node, kind, nth });
    };
    for (const type of after) this.on(type, listener);
  }
}

/** Starts observing a run, for `options.for` ms or until the scenario ends all faults. */
export const followRun = (story: Story, options: { for?: Millis } = {}): RunFollower =>
  new RunFollower(story, options.for ?? Infinity);
