/** Follows a run through the simulator's hooks: its turns, its effects and its disks. */
import { isDeepStrictEqual } from 'node:util';
import {
  nameEvent,
  type Cells,
  type Millis,
  type NodeId,
  type TraceEvent,
  type World,
  type WorldOptions,
} from '#harness';
import { Frame, type LogState, type Step, type Wait } from './frame.ts';
import { findUser, type Part } from './parts.ts';

/** What one node evaluated for one event. */
export type LoggedTurn = { readonly node: NodeId; readonly at: Millis; readonly steps: Step[] };

/** The code that may have caused an effect, and the code that was waiting for that code. */
export type Origin = { readonly causes: readonly Part[]; readonly callers: readonly Part[] };

export type LoggedEffect = Origin & { readonly node: NodeId; readonly at: Millis };

export type RunLog = {
  readonly parts: readonly Part[];
  /** Only those at the times that were asked for. */
  readonly turns: readonly LoggedTurn[];
  /** By `nameEvent`, which may be the same for several prints. */
  readonly effects: ReadonlyMap<string, readonly LoggedEffect[]>;
  /** A node's real disk on both sides of each event that changed it, by `nameEvent`. */
  readonly disks: ReadonlyMap<string, { readonly before: Cells; readonly after: Cells }>;
  /** The tasks that are waiting at the end of the run. */
  readonly waits: readonly Wait[];
};

const toPlain = (value: unknown): unknown => JSON.parse(JSON.stringify(value) ?? 'null');

function findReply(event: TraceEvent): { readonly value: unknown } | undefined {
  if (event.type === 'return') return event;
  const message = event.type === 'send' ? (event.message as Record<string, unknown>) : undefined;
  return message?.['kind'] === 'rpc-reply' ? { value: message['reply'] } : undefined;
}

/** Lists the `return` statements, and the functions without braces, that returned a value. */
const listReturns = (steps: readonly Step[], value: unknown): Part[] =>
  steps.flatMap((step) => {
    const user = step.phase === 'end' ? findUser(step.part) : undefined;
    if (!user || !/^(Return|Arrow)/.test(user.node.type)) return [];
    const isData = step.snapshot?.kind !== 'instance';
    return isData && isDeepStrictEqual(toPlain(step.value), toPlain(value)) ? [user] : [];
  });

/** What was running when the program asked for an effect, which may take place later. */
type Request = Origin & { readonly steps: readonly Step[] };

export class RunLogger {
  readonly topFrame: Frame;
  world: World | undefined;
  readonly #state: LogState;
  readonly #isWanted: (at: Millis) => boolean;
  readonly #nodes: NodeId[] = [];
  readonly #turns: LoggedTurn[] = [];
  readonly #effects = new Map<string, LoggedEffect[]>();
  readonly #disks = new Map<string, { before: Cells; after: Cells }>();
  readonly #lastCells = new Map<NodeId, Cells>();
  #request: Request | undefined;

  /** @param isWanted chooses the times at which steps are kept */
  constructor(parts: readonly Part[], isWanted: (at: Millis) => boolean) {
    this.#state = { parts, waits: new Map(), iterationCount: 0 };
    this.#isWanted = isWanted;
    this.topFrame = new Frame(this.#state);
  }

  readonly watchdog: NonNullable<WorldOptions['watchdog']> = {
    runBegins() {},
    nameNode: (index, node) => void (this.#nodes[index] = node),
    enterNode: (index, at) => {
      const turn = { node: this.#nodes[index] ?? '', at, steps: [] };
      const isWanted = this.#isWanted(at);
      if (isWanted) this.#turns.push(turn);
      this.#state.turn = isWanted ? turn : { node: turn.node, at };
    },
    leaveNode: () => void (this.#state.turn = undefined),
    bindEffect: (perform) => {
      const request = this.#describeRequest();
      return () => {
        this.#request = request;
        perform();
      };
    },
  };

  #describeRequest(): Request {
    const { turn, frame } = this.#state;
    const steps = [...(turn?.steps ?? [])];
    const frames = new Set(steps.map((step) => step.frame));
    const callers = [...frames].flatMap(({ open }) => open.slice(-1));
    return { causes: frame?.open.slice(-1) ?? [], callers, steps };
  }

  #findOrigin(event: TraceEvent): Origin | undefined {
    if (event.type === 'bug') {
      // By the time that a rejection is noticed, its callers may have moved on.
      const { callers, steps } = this.#describeRequest();
      return { causes: callers, callers: steps.flatMap(({ open }) => open.slice(-1)) };
    }
    if (!this.#request || !/^(send|save|durable|return|probe|say)$/.test(event.type)) return;
    const { causes, callers, steps } = this.#request;
    const reply = findReply(event);
    return { causes: [...causes, ...(reply ? listReturns(steps, reply.value) : [])], callers };
  }

  readonly observe = (event: TraceEvent): void => {
    if (!('node' in event)) return;
    const { type, node, at } = event;
    const origin = this.#findOrigin(event);
    if (origin) this.#effects.getOrInsert(nameEvent(event), []).push({ ...origin, node, at });

    if (type === 'crash')
      for (const [frame, wait] of this.#state.waits)
        if (wait.node === node) this.#state.waits.delete(frame);

    if (type !== 'durable' && type !== 'torn') return;
    const after = structuredClone({ ...this.world?.nodes.get(node)?.cells });
    this.#disks.set(nameEvent(event), { before: this.#lastCells.get(node) ?? {}, after });
    this.#lastCells.set(node, after);
  };

  finish(): RunLog {
    const turns = this.#turns.filter(({ steps }) => steps.some(({ frame }) => frame.func));
    const waits = [...this.#state.waits.values()];
    return { parts: this.#state.parts, turns, effects: this.#effects, disks: this.#disks, waits };
  }
}
