/** Receives the calls that add-logging.ts has added to a program, and turns them into steps. */
import type { Millis, NodeId } from '#harness';
import { findUser, isShortFunction, isStatement, unwrap, type Part } from './parts.ts';
import { takeSnapshot, type Snapshot } from './snapshot.ts';

/** Where a call is at one moment. */
export type Position = {
  readonly frame: Frame;
  /** What the frame is evaluating, outermost first. */
  readonly open: readonly Part[];
  /** Identifies the current iteration of each loop, and the current call of each short callback. */
  readonly iterations: ReadonlyMap<Part, number>;
};

export type Step = Position & {
  readonly part: Part;
  /** A function is entered, a loop iterates, or a part begins. Only expressions have an end. */
  readonly phase: 'enter' | 'iterate' | 'begin' | 'end';
  /** Where the call's callers were when it began, innermost first, if that was in this event. */
  readonly callers: readonly Position[];
  readonly value?: unknown;
  readonly snapshot?: Snapshot;
  /** The two sides of an operator, and whether they are identical. */
  readonly operands?: { readonly sides: readonly Snapshot[]; readonly areSame: boolean };
  /** What an assigned variable or field held. */
  readonly write?: { readonly before: unknown; readonly after: unknown };
};

export type Wait = {
  readonly frame: Frame;
  readonly node: NodeId;
  readonly part: Part;
  readonly since: Millis;
};

/** What the frames of one run share. */
export type LogState = {
  readonly parts: readonly Part[];
  readonly waits: Map<Frame, Wait>;
  iterationCount: number;
  /** The event that is being handled. Its steps are kept only if it has a list for them. */
  turn?: { readonly node: NodeId; readonly at: Millis; readonly steps?: Step[] } | undefined;
  /** The frame that logged last. */
  frame?: Frame;
  /** The calls that have neither ended nor reached an `await`, outermost first. */
  running: Frame[];
};

/** One call of a function, or the top level of the files. */
export class Frame {
  readonly func: Part | undefined;
  /** The call that created the function, and what it was evaluating when this call began. */
  readonly outer: Frame | undefined;
  readonly outerOpen: readonly Part[] | undefined;
  readonly args = new Map<string, Snapshot>();
  open: readonly Part[] = [];
  readonly #state: LogState;
  readonly #lastValues = new Map<Part | undefined, unknown>();
  #iterations: ReadonlyMap<Part, number> = new Map();
  #start: { readonly turn: LogState['turn']; readonly callers: readonly Position[] } | undefined;

  constructor(state: LogState, func?: Part, outer?: Frame) {
    this.#state = state;
    this.func = func;
    this.outer = outer;
    this.outerOpen = outer?.open;
  }

  get #callers(): readonly Position[] {
    return this.#start && this.#start.turn === this.#state.turn ? this.#start.callers : [];
  }

  /** Lists where this call is now, and then where its callers were. */
  listPositions(): Position[] {
    return [{ frame: this, open: this.open, iterations: this.#iterations }, ...this.#callers];
  }

  #stop(): void {
    this.#state.running = this.#state.running.filter((frame) => frame !== this);
  }

  #findPart(id: number): Part {
    return this.#state.parts[id] as Part;
  }

  #log(part: Part, phase: Step['phase'], describe?: () => Partial<Step>): void {
    const state = this.#state;
    state.frame = this;
    state.waits.delete(this);
    if (this.func && !state.running.includes(this)) state.running.push(this);
    const position = { frame: this, open: this.open, iterations: this.#iterations };
    state.turn?.steps?.push({ ...position, part, phase, callers: this.#callers, ...describe?.() });
  }

  /** If the call goes on although its `await` hasn't ended, the promise was rejected. */
  #noteRejection(): void {
    const wait = this.#state.waits.get(this);
    if (wait) this.#log(wait.part, 'end');
  }

  #countIteration(part: Part, around: ReadonlyMap<Part, number>): void {
    this.#iterations = new Map(around).set(part, this.#state.iterationCount++);
  }

  enter(id: number, args: Readonly<Record<string, unknown>>): Frame {
    const func = this.#findPart(id);
    const frame = new Frame(this.#state, func, this);
    const { turn, running } = this.#state;
    if (turn?.steps) frame.#start = { turn, callers: running.at(-1)?.listPositions() ?? [] };
    if (isShortFunction(func)) frame.#countIteration(func, this.#iterations);
    if (this.#state.turn?.steps)
      for (const [name, value] of Object.entries(args)) frame.args.set(name, takeSnapshot(value));
    frame.#log(func, 'enter');
    return frame;
  }

  leave(): void {
    this.#noteRejection();
    this.#stop();
  }

  beginIteration(id: number): void {
    const loop = this.#findPart(id);
    this.#countIteration(loop, this.#iterations);
    this.#log(loop, 'iterate');
  }

  begin(id: number): Part {
    const part = this.#findPart(id);
    this.#noteRejection();
    this.open = isStatement(part) ? [part] : [...this.open, part];
    this.#log(part, 'begin');
    return part;
  }

  #readOperands({ node, children }: Part): Pick<Step, 'operands'> {
    if (node.type !== 'BinaryExpression') return {};
    const values = children.map((side) => this.#lastValues.get(unwrap(side)));
    const sides = values.map((value) => takeSnapshot(value));
    return { operands: { sides, areSame: values[0] === values[1] } };
  }

  end<T>(part: Part, value: T, details: Pick<Step, 'write'> = {}): T {
    this.open = this.open.slice(0, Math.max(0, this.open.lastIndexOf(part)));
    this.#lastValues.set(unwrap(part), value);
    this.#log(part, 'end', () => ({
      value,
      snapshot: takeSnapshot(value),
      ...this.#readOperands(part),
      ...details,
    }));

    const { turn, waits } = this.#state;
    const user = findUser(part);
    if (turn && user?.node.type === 'AwaitExpression') {
      waits.set(this, { frame: this, node: turn.node, part: user, since: turn.at });
      this.#stop();
    }
    return value;
  }

  endWrite<T>(part: Part, before: unknown, value: T, after: unknown): T {
    return this.end(part, value, { write: { before, after } });
  }
}

/** Lists the calls as whose part a frame may be shown. A short callback goes with its creator. */
export function listOwners(frame: Frame | undefined): Frame[] {
  if (!frame?.func) return [];
  return [frame, ...(isShortFunction(frame.func) ? listOwners(frame.outer) : [])];
}
