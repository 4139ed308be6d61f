import {
  createDice,
  type Dice,
  type EventOf,
  type Millis,
  type NodeId,
  type TraceEvent,
  type World,
} from '#harness';
import { Nemesis } from './nemesis.ts';

/** Stands for the witnesses of which nothing better is known. */
export const ANY_WITNESS = '';

/** What every scenario can do: let time pass, harm the world, look on, and bear witness. */
export class Story {
  readonly world: World;
  readonly nemesis: Nemesis;
  readonly dice: Dice;
  readonly witnessed = new Set<string>();
  /** What happened in the place of what a witness stands for: name → sentence. */
  readonly missedWitnessReasons: { [witness: string]: string } = {};
  /** What the program has spent: the name of a cost → its value. */
  readonly measured = new Map<string, number>();
  /** For the story's author: what it has asked for in vain. No run depends on them. */
  readonly warnings = new Set<string>();
  readonly #witnesses: Readonly<Record<string, string>>;

  constructor(world: World, witnesses: Readonly<Record<string, string>>) {
    this.world = world;
    this.nemesis = new Nemesis(world);
    this.dice = createDice(world.seed, 'story');
    this.#witnesses = witnesses;
  }

  get seed(): string {
    return this.world.seed;
  }

  now(): Millis {
    return this.world.now();
  }

  sleep(ms: Millis): Promise<void> {
    return this.world.sleep(ms);
  }

  /** Waits for a condition; false if it did not come within so many ms. */
  until(ready: () => boolean, within: Millis = 60_000): Promise<boolean> {
    return this.world.until(ready, within);
  }

  /** For how much longer a node is stalled by `env.work` or by its saves. */
  busyFor(node: NodeId): Millis {
    const idleAt = (this.world.nodes.get(node)?.life?.processor.idleAt ?? 0) / 1000;
    return Math.max(0, idleAt - this.now());
  }

  note(text: string): void {
    this.world.note(text);
  }

  /** Says that what a witness stands for has happened; or else, if it is known, what did happen. */
  witness(
    name: string,
    ...[happened = true, instead]: [] | [happened: boolean, instead?: string]
  ): void {
    if (!Object.hasOwn(this.#witnesses, name))
      throw new Error(`the scenario declares no witness "${name}"`);
    if (happened) this.witnessed.add(name);
    else if (instead !== undefined) this.missedWitnessReasons[name] = instead;
  }

  /** Keeps the value of one of the scenario's `costs`. The last value of a run counts. */
  measure(name: string, value: number): void {
    // A program that delivers nothing has no delay, and the rules say so.
    if (Number.isFinite(value)) this.measured.set(name, value);
    else this.measured.delete(name);
  }

  /** How far the run has come, as a clause, for witnesses of which nothing better is known. */
  describeProgress(): string | undefined {
    return undefined;
  }

  /** A program may have applied or returned values that a story cannot put into words. */
  #tryToDescribeProgress(): string | undefined {
    try {
      return this.describeProgress();
    } catch {
      return undefined;
    }
  }

  /** What happened in the place of what was not witnessed, as far as it is known. */
  explainMissedWitnesses(): Readonly<Record<string, string>> {
    const isMissed = Object.keys(this.#witnesses).some((name) => !this.witnessed.has(name));
    const progress = isMissed ? this.#tryToDescribeProgress() : undefined;
    return {
      ...(progress !== undefined && { [ANY_WITNESS]: `when a run ended, ${progress}` }),
      ...this.missedWitnessReasons,
    };
  }

  /** Looks at all events of a type, from now on. */
  on<T extends TraceEvent['type']>(type: T, look: (event: EventOf<T>) => void): void {
    this.world.observe((event) => {
      if (event.type === type) look(event as EventOf<T>);
    });
  }
}
