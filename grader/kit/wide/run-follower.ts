/** Triggers faults in response to what the nodes do, rather than at fixed times. */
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
type MomentType = 'send' | 'deliver' | 'save' | 'durable';
export type MomentEvent = EventOf<MomentType>;

/** An event that was picked to trigger a fault. */
export type Moment = {
  readonly event: MomentEvent;
  readonly node: NodeId;
  /** For example, `send rpc-reply AppendEntries success=false` or `durable log snapshot`. */
  readonly kind: string;
  /** How many events of this kind have occurred, including this one. */
  readonly nth: number;
};

export type MomentOptions = {
  /** The event types to react to. Defaults to all four. */
  readonly after?: readonly MomentType[];
  /** Only matching events are considered. */
  readonly where?: (event: MomentEvent) => boolean;
  /**
   * The probability of choosing the nth event of a kind. By default it decreases with n, so that
   * rare messages are chosen almost as often as heartbeats.
   */
  readonly chance?: (nth: number, kind: string) => number;
  /** Classifies messages, overriding the default classification by shape. */
  readonly kindOf?: (message: Plain) => string;
};

const ALL_MOMENTS: readonly MomentType[] = ['send', 'deliver', 'save', 'durable'];
/** Kinds beyond this many count as `other`, in case payloads are mistaken for message types. */
const MAX_KINDS = 200;

const followerCounts = new WeakMap<Story, number>();

/**
 * Reacts to a run's events until a calm period is declared or `stop` is called. It acts only
 * through the story, so its faults are recorded, replayed and shrunk like any others.
 */
export class RunFollower {
  readonly story: Story;
  /** A separate random stream, so that adding a follower doesn't change `story.dice`. */
  readonly dice: Dice;
  readonly #until: Millis;
  #isStopped = false;

  constructor(story: Story, lasting: Millis) {
    const index = (followerCounts.get(story) ?? 0) + 1;
    followerCounts.set(story, index);
    this.story = story;
    this.dice = createDice(story.seed, `follower ${index}`);
    this.#until = story.now() + lasting;
    story.on('calm', () => this.stop());
  }

  get isActive(): boolean {
    return !this.#isStopped && this.story.now() < this.#until;
  }

  /** Stops injecting faults. Active faults last until they expire or until `endAllFaults`. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Like `story.on`, but only while the follower is active. */
  on<T extends TraceEvent['type']>(type: T, listener: (event: EventOf<T>) => void): void {
    this.story.on(type, (event) => {
      if (this.isActive) listener(event);
    });
  }

  /** Calls `act` in a separate event after `ms`, if the follower is still active. */
  after(ms: Millis, act: () => void): void {
    void this.story.sleep(ms).then(() => this.isActive && act());
  }

  /** Calls `act` after a random delay of up to `within` ms, biased toward short delays. */
  soon(within: Millis, act: () => void): void {
    this.after(this.dice.uniform() ** 2 * within, act);
  }

  /** Calls `act` whenever the number that `read` returns, such as a term, reaches a new maximum. */
  onRise<T extends TraceEvent['type']>(
    type: T,
    read: (event: EventOf<T>) => number | undefined,
    act: (event: EventOf<T>) => void,
  ): void {
    let highest = -Infinity;
    this.on(type, (event) => {
      const value = read(event);
      if (value === undefined || !(value > highest)) return;
      highest = value;
      act(event);
    });
  }

  /** Calls `act` synchronously for a random sample of each kind of message and save. */
  atEachKind(options: MomentOptions, act: (moment: Moment) => void): void {
    const chanceScale = this.dice.pick([0.2, 0.5, 1]);
    const { after = ALL_MOMENTS, where, kindOf = kindOfMessage } = options;
    const { chance = (nth: number) => chanceScale / (nth + 2) } = options;
    const countByKind = new Map<string, number>();
    const listener = (event: MomentEvent): void => {
      if (where?.(event) === false || (event.type === 'send' && event.forged)) return;
      const shape = 'cells' in event ? kindOfSave(event.cells) : kindOf(event.message);
      const ownKind = `${event.type} ${shape}`;
      const kind = countByKind.has(ownKind) || countByKind.size < MAX_KINDS ? ownKind : 'other';
      const nth = (countByKind.get(kind) ?? 0) + 1;
      countByKind.set(kind, nth);
      if (this.dice.chance(chance(nth, kind))) act({ event, node: event.node, kind, nth });
    };
    for (const type of after) this.on(type, listener);
  }
}

/** Creates a follower that is active for `for` ms, or until a calm period is declared. */
export const followRun = (story: Story, options: { for?: Millis } = {}): RunFollower =>
  new RunFollower(story, options.for ?? Infinity);
