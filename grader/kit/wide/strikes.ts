/**
 * Helpers for scenarios that *strike* a node: they inject a fault right after it sends, receives or
 * saves something, which is when a fault is most likely to expose a bug. For example:
 * `strikeAfterEachKind(followRun(story), { victims: ['n1', 'n2'], harms: ['crash'] })`.
 */
import type { FaultKind, Millis, NodeId, EventOf } from '#harness';
import type { MomentOptions, RunFollower } from './run-follower.ts';
import { drawDuration } from './scales.ts';

/**
 * The fault to inject. `silence` blocks all of a node's messages, `mute` its outgoing ones and
 * `deaf` its incoming ones. `death` is a permanent crash, which even `endAllFaults` doesn't end.
 */
export type Harm = 'crash' | 'pause' | 'silence' | 'mute' | 'deaf' | 'death';

type TargetOptions = {
  /** The nodes that faults may be injected into. */
  readonly victims: readonly NodeId[];
  /** The range of fault durations. Defaults to between 1 ms and 2 s. */
  readonly lasting?: readonly [Millis, Millis];
  /** The maximum number of nodes that are faulty at the same time. Defaults to 1. */
  readonly maxDown?: number;
  /** The maximum number of faults per run. Defaults to 30. */
  readonly max?: number;
};

/** `MomentOptions` selects the events that trigger a fault. */
export type StrikeOptions = TargetOptions &
  MomentOptions & {
    /** The faults to choose from. Defaults to all except `death`. */
    readonly harms?: readonly Harm[];
    /** The maximum number of permanent crashes. Defaults to 1. */
    readonly maxDeaths?: number;
  };

/** The faults injected so far, for coverage checks. `kind` describes the triggering event. */
export type Strikes = readonly { node: NodeId; harm: Harm; kind: string; at: Millis }[];

const TEMPORARY_FAULTS: readonly Harm[] = ['crash', 'pause', 'silence', 'mute', 'deaf'];

function toFault(harm: Harm, node: NodeId, nodes: readonly NodeId[]): FaultKind {
  const others = nodes.filter((other) => other !== node);
  if (harm === 'mute') return { kind: 'one-way', from: [node], to: others };
  if (harm === 'deaf') return { kind: 'one-way', from: others, to: [node] };
  if (harm === 'silence') return { kind: 'isolate', node };
  return { kind: harm === 'pause' ? 'pause' : 'crash', node };
}

/**
 * Returns an `inject` function and a live list of the faults that it has injected. `inject` skips
 * any fault that would exceed a limit in `options`.
 */
function createInjector(run: RunFollower, options: TargetOptions & { maxDeaths?: number }) {
  const { victims, lasting = [1, 2000], maxDown = 1, max = 30, maxDeaths = 1 } = options;
  const { world, nemesis } = run.story;
  const injected: Strikes[number][] = [];
  const faultEndsAt = new Map<NodeId, Millis>();
  const isDown = (id: NodeId): boolean => {
    const node = world.nodes.get(id);
    if (!node) return false;
    return node.crashFaults + node.pauseFaults > 0 || (faultEndsAt.get(id) ?? 0) > world.now();
  };
  const inject = (node: NodeId, harm: Harm, kind: string): void => {
    if (injected.length >= max || isDown(node) || victims.filter(isDown).length >= maxDown) return;
    if (harm === 'death' && injected.filter((old) => old.harm === harm).length >= maxDeaths) return;
    injected.push({ node, harm, kind, at: world.now() });
    const fault = toFault(harm, node, [...world.nodes.keys()]);
    if (harm === 'death') return void world.beginFault(fault); // `endAllFaults` can't end it.
    const duration = drawDuration(run.dice, ...lasting);
    faultEndsAt.set(node, world.now() + duration);
    nemesis.beginFault(fault, { for: duration });
  };
  return { injected, inject };
}

/**
 * Injects faults after a random sample of each type of message and save, so that rare types are hit
 * too. A crash after a send or a durable save happens before the node's next action.
 */
export function strikeAfterEachKind(run: RunFollower, options: StrikeOptions): Strikes {
  const { victims, harms = TEMPORARY_FAULTS, where } = options;
  const { injected, inject } = createInjector(run, options);
  run.atEachKind(
    { ...options, where: (event) => victims.includes(event.node) && (where?.(event) ?? true) },
    ({ event, node, kind }) => {
      const harm = run.dice.pick(harms);
      const isComplete = event.type === 'send' || event.type === 'durable';
      if (isComplete && (harm === 'crash' || harm === 'death')) inject(node, harm, kind);
      // Otherwise, inject the fault in a separate event, so that the triggering message can leave
      // the node, or the triggering save can begin.
      else run.after(0, () => inject(node, harm, kind));
    },
  );
  return injected;
}

/**
 * Injects a fault whenever a victim emits a probe (an event for the grader) matching `isTarget`,
 * such as the start of a given task. That task then fails repeatedly, whichever node attempts it.
 */
export function strikeEachTime(
  run: RunFollower,
  options: Omit<TargetOptions, 'maxDown'> & {
    readonly harm: Harm;
    readonly isTarget: (event: EventOf<'probe'>) => boolean;
  },
): Strikes {
  const { victims, harm, isTarget } = options;
  const limits = { ...options, maxDown: victims.length, maxDeaths: victims.length - 1 };
  const { injected, inject } = createInjector(run, limits);
  run.on('probe', (event) => {
    if (victims.includes(event.node) && isTarget(event))
      run.after(0, () => inject(event.node, harm, event.name));
  });
  return injected;
}

/**
 * Restarts victims at random. With `every: 100`, about one in 100 messages and saves triggers a
 * restart. Counting events rather than time puts most restarts in the busy parts of the run.
 */
export function restartAtAnyMoment(
  run: RunFollower,
  options: TargetOptions & { readonly every?: number },
): Strikes {
  const { every = run.dice.pick([30, 100, 300]), ...rest } = options;
  return strikeAfterEachKind(run, {
    ...rest,
    harms: ['crash'],
    chance: () => 1 / every,
    kindOf: () => 'message',
  });
}
