/** Faults that follow the run: they wait for what the nodes do, not for a time. */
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

/** A message leaves or arrives; a save begins or is on the disk. */
type MomentType = 'send' | 'deliver' | 'save' | 'durable';
export type MomentEvent = EventOf<MomentType>;

export type Moment = {
  readonly event: MomentEvent;
  readonly node: NodeId;
  /** Such as `send rpc-reply AppendEntries success=false`, or `durable log snapshot`. */
  readonly kind: string;
  /** How many of this kind the run has had, from 1. */
  readonly nth: number;
};

export type MomentOptions = {
  /** All four, unless you say fewer. */
  readonly after?: readonly MomentType[];
  /** Only these events count. */
  readonly where?: (event: MomentEvent) => boolean;
  /**
   * How likely the nth event of its kind is chosen. By default this falls with n, so that a rare
   * kind is chosen almost as often as a heartbeat.
   */
  readonly chance?: (nth: number, kind: string) => number;
  /** For a lab that knows better than the form of a message what its kind is. */
  readonly kindOf?: (message: Plain) => string;
};

const ALL_MOMENTS: readonly MomentType[] = ['send', 'deliver', 'save', 'durable'];
/** If data is mistaken for kinds, all kinds after so many count as one. */
const MAX_KINDS = 200;

const followerCounts = new WeakMap<Story, number>();

/**
 * Watches a run until the world is declared calm, or until it is stopped. It acts only through the
 * story, so all that it does is recorded, replayed and shortened like any other fault.
 */
export class RunFollower {
  readonly story: Story;
  /** Its own dice: the story draws the same numbers with it and without it. */
  readonly dice: Dice;
  readonly #until: Millis;
  #isStopped = false;

  constructor(story: Story, lasting: Millis) {
    const number = (followerCounts.get(story) ?? 0) + 1;
    followerCounts.set(story, number);
    this.story = story;
    this.dice = createDice(story.seed, `follower ${number}`);
    this.#until = story.now() + lasting;
    story.on('calm', () => this.stop());
  }

  get isActive(): boolean {
    return !this.#isStopped && this.story.now() < this.#until;
  }

  /** Begins nothing more. Faults in force last for their time, or until `endAllFaults`. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Like `story.on`, but only while it is active. */
  on<T extends TraceEvent['type']>(type: T, look: (event: EventOf<T>) => void): void {
    this.story.on(type, (event) => {
      if (this.isActive) look(event);
    });
  }

  /** Acts in an event of its own after so many ms, if it is still active then. */
  after(ms: Millis, act: () => void): void {
    void this.story.sleep(ms).then(() => this.isActive && act());
  }

  /** Acts within so many ms, and more often early than late. */
  soon(within: Millis, act: () => void): void {
    this.after(this.dice.uniform() ** 2 * within, act);
  }

  /** Acts whenever a number that is read from such events, such as a term, reaches a new height. */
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

  /** Acts within some events of each kind of message and save that the run turns out to have. */
  atEachKind(options: MomentOptions, act: (moment: Moment) => void): void {
    const eagerness = this.dice.pick([0.2, 0.5, 1]);
    const { after = ALL_MOMENTS, where, kindOf = kindOfMessage } = options;
    const { chance = (nth: number) => eagerness / (nth + 2) } = options;
    const counts = new Map<string, number>();
    const look = (event: MomentEvent): void => {
      if (where?.(event) === false || (event.type === 'send' && event.forged)) return;
      const form = 'cells' in event ? kindOfSave(event.cells) : kindOf(event.message);
      const name = `${event.type} ${form}`;
      const kind = counts.has(name) || counts.size < MAX_KINDS ? name : 'other';
      const nth = (counts.get(kind) ?? 0) + 1;
      counts.set(kind, nth);
      if (this.dice.chance(chance(nth, kind))) act({ event, node: event.node, kind, nth });
    };
    for (const type of after) this.on(type, look);
  }
}

/** Follows the run from now on: for so many ms, or until the world is declared calm. */
export const followRun = (story: Story, options: { for?: Millis } = {}): RunFollower =>
  new RunFollower(story, options.for ?? Infinity);
