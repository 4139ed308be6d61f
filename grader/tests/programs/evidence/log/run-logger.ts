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
import { Frame, type LogState, type Position, type Step, type Wait } from './frame.ts';
import { findUser, type Part } from './parts.ts';
import { listPositions, listStepsBehind } from './positions.ts';

/** What one node evaluated for one event. */
export type LoggedTurn = { readonly node: NodeId; readonly at: Millis; readonly steps: Step[] };

/** The code that may have caused an effect, and the code that was waiting for that code. */
export type Origin = { readonly causes: readonly Part[]; readonly callers: readonly Part[] };

export type LoggedEffect = Origin & {
  readonly node: NodeId;
  readonly at: Millis;
  /** All the steps of the event that asked for it. */
  readonly turnSteps: readonly Step[];
  /** Lists those that may be shown for it. A reply has one list for each `return` of its value. */
  readonly listOwnSteps: () => Step[][];
};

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

const isReturn = ({ phase, part }: Step): boolean =>
  phase === 'end' && /^(Return|Arrow)/.test(findUser(part)?.node.type ?? '');

/** Lists the steps in which a `return`, or a function without braces, returned a value. */
const listReturns = (steps: readonly Step[], value: unknown): Step[] =>
  steps.filter(
    (step) =>
      isReturn(step) &&
      step.snapshot?.kind !== 'instance' &&
      isDeepStrictEqual(toPlain(step.value), toPlain(value)),
  );

/** What was running when the program asked for an effect, which may take place later. */
type Request = Origin & {
  /** The event's steps until then, and the list to which the rest of them are added. */
  readonly steps: readonly Step[];
  readonly turnSteps: readonly Step[];
  readonly positions: readonly Position[];
};

/** Lists the calls that an effect is about. It has several such lists if the log can't tell. */
function listCandidates(event: TraceEvent, request: Request): (readonly Position[])[] {
  const { steps, turnSteps, positions } = request;
  // The course announces a command, and then calls the state machine.
  const next = turnSteps[steps.length];
  if (event.type === 'probe' && event.name === 'apply' && next?.phase === 'enter')
    return [listPositions(next)];

  const reply = positions.length === 0 ? findReply(event) : undefined;
  const returns = reply ? listReturns(steps, reply.value) : [];
  // An object that several calls passed on is the work of all of them.
  const byValue = Map.groupBy(returns, (step) =>
    step.value instanceof Object ? step.value : step,
  );
  const candidates = [...byValue.values()].map((same) => same.flatMap(listPositions));
  return candidates.length > 0 ? candidates : [positions];
}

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
    this.#state = { parts, waits: new Map(), iterationCount: 0, running: [] };
    this.#isWanted = isWanted;
    this.topFrame = new Frame(this.#state);
  }

  readonly watchdog: NonNullable<WorldOptions['watchdog']> = {
    runBegins() {},
    nameNode: (index, node) => void (this.#nodes[index] = node),
    enterNode: (index, at) => {
      const turn = { node: this.#nodes[index] ?? '', at, steps: [] };
      this.#state.running = [];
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
    const { turn, frame, running } = this.#state;
    const turnSteps = turn?.steps ?? [];
    const steps = [...turnSteps];
    const frames = new Set(steps.map((step) => step.frame));
    const callers = [...frames].flatMap(({ open }) => open.slice(-1));
    const positions = running.at(-1)?.listPositions() ?? [];
    return { causes: frame?.open.slice(-1) ?? [], callers, steps, turnSteps, positions };
  }

  #findOrigin(event: TraceEvent): Omit<LoggedEffect, 'node' | 'at'> | undefined {
    if (event.type === 'bug') {
      // By the time that a rejection is noticed, its callers may have moved on.
      const { callers: causes, steps, turnSteps } = this.#describeRequest();
      const callers = steps.flatMap(({ open }) => open.slice(-1));
      return { causes, callers, turnSteps, listOwnSteps: () => [[...turnSteps]] };
    }
    if (!this.#request || !/^(send|save|durable|return|probe|say)$/.test(event.type)) return;
    const request = this.#request;
    const { causes, callers, steps, turnSteps } = request;
    const reply = findReply(event);
    const returns = reply ? listReturns(steps, reply.value) : [];
    return {
      causes: [...causes, ...returns.flatMap(({ part }) => findUser(part) ?? [])],
      callers,
      turnSteps,
      listOwnSteps: () =>
        listCandidates(event, request).map((behind) => listStepsBehind(turnSteps, behind)),
    };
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
