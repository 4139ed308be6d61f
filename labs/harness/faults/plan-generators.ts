import { createDice, type Dice } from '../data/dice.ts';
import type { Millis, NodeId } from '../env.ts';
import { affectedNodes, type Fault, type FaultKind, type FaultPlan } from './plan.ts';
import { exponential } from '../data/random.ts';

/** The kinds of fault in a random plan. `swizzle` isolates several nodes at staggered times. */
export const SWARM_KINDS = [
  'crash',
  'pause',
  'isolate',
  'halves',
  'bridge',
  'one-way',
  'ring',
  'swizzle',
  'slow-disk',
  'slow-node',
  'skew',
] as const;
export type SwarmKind = (typeof SWARM_KINDS)[number];

export type SwarmOptions = {
  readonly nodes: readonly NodeId[];
  /** The nodes that may crash, pause or slow down. Defaults to all nodes. */
  readonly victims?: readonly NodeId[];
  /** Faults begin within [from, until), and end by `until`. */
  readonly from?: Millis;
  readonly until: Millis;
  readonly kinds?: readonly SwarmKind[];
  /** The maximum number of nodes that are down at once. Defaults to a minority. */
  readonly maxDown?: number;
};

/** Picks a random non-empty subset, as in swarm testing (Groce et al. 2012). */
function pickSubset<T>(items: readonly T[], dice: Dice): T[] {
  const chosen = items.filter(() => dice.chance(0.5));
  return chosen.length > 0 ? chosen : [dice.pick(items)];
}

const roundTo3Places = (value: number): number => Math.round(value * 1000) / 1000;

function makeFault(
  kind: SwarmKind,
  dice: Dice,
  nodes: readonly NodeId[],
  victims: readonly NodeId[],
): FaultKind[] {
  const order = dice.shuffled(nodes);
  const splitAt = 1 + Math.floor(dice.uniform() * Math.max(1, nodes.length - 1));
  const groups = [order.slice(0, splitAt), order.slice(splitAt)] as const;
  switch (kind) {
    case 'halves':
      return [{ kind, groups }];
    case 'bridge':
      return [
        {
          kind,
          node: order[0] as NodeId,
          groups: [order.slice(1, Math.max(splitAt, 2)), order.slice(Math.max(splitAt, 2))],
        },
      ];
    case 'one-way':
      return [{ kind, from: groups[0], to: groups[1] }];
    case 'ring':
      return [{ kind, nodes: order }];
    case 'swizzle':
      return groups[0].map((node) => ({ kind: 'isolate', node }));
    case 'slow-disk':
      return [{ kind, node: dice.pick(victims), factor: Math.round(dice.between(2, 50)) }];
    case 'slow-node':
      return [{ kind, node: dice.pick(victims), factor: Math.round(dice.between(2, 20)) }];
    case 'skew':
      return [{ kind, node: dice.pick(victims), rate: roundTo3Places(dice.between(0.98, 1.02)) }];
    case 'isolate':
      return [{ kind, node: dice.pick(nodes) }];
    default:
      return [{ kind, node: dice.pick(victims) }];
  }
}

/** Removes crashes and pauses that would exceed `maxDown` or hit a node that is already down. */
function limitNodesDown(plan: Fault[], maxDown: number): Fault[] {
  const kept: Fault[] = [];
  for (const fault of plan) {
    const stopsNode = ({ kind }: Fault) => kind === 'crash' || kind === 'pause';
    const overlapping = kept.filter(
      (prior) => stopsNode(prior) && (prior.at ?? 0) + prior.for > (fault.at ?? 0),
    );
    const isDown = overlapping.some((prior) => affectedNodes(prior)[0] === affectedNodes(fault)[0]);
    if (!stopsNode(fault) || (overlapping.length < maxDown && !isDown)) kept.push(fault);
  }
  return kept;
}

/** Generates a random fault plan. The kinds of fault and their frequency vary with the seed. */
export function generateSwarm(seed: string, options: SwarmOptions): FaultPlan {
  const dice = createDice(seed, 'plan:swarm');
  const {
    nodes,
    until,
    victims = nodes,
    from = 0,
    maxDown = Math.floor((nodes.length - 1) / 2),
  } = options;
  const kinds = pickSubset(options.kinds ?? SWARM_KINDS, dice);
  const meanGap = dice.between(100, 2000);
  const plan: Fault[] = [];
  for (
    let at = from + exponential(dice.uniform()) * meanGap, n = 1;
    at < until;
    at += exponential(dice.uniform()) * meanGap, n++
  ) {
    const faults = makeFault(dice.pick(kinds), dice, nodes, victims);
    for (const [i, fault] of faults.entries()) {
      const begin = faults.length > 1 ? at + dice.uniform() * meanGap : at;
      if (begin >= until) continue;
      const duration = Math.min(dice.between(0.2, 2) * meanGap, until - begin);
      plan.push({
        ...fault,
        id: faults.length > 1 ? `f${n}.${i + 1}` : `f${n}`,
        at: roundTo3Places(begin),
        for: roundTo3Places(duration),
      });
    }
  }
  const byStart = plan.toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0));
  return limitNodesDown(byStart, maxDown);
}

export type StormOptions = {
  readonly victims: readonly NodeId[];
  readonly from?: Millis;
  readonly until: Millis;
  readonly kind?: 'crash' | 'pause' | 'isolate';
  /** The range of intervals between the starts of consecutive faults. */
  readonly gap?: readonly [Millis, Millis];
  /** The range of fault durations. */
  readonly down?: readonly [Millis, Millis];
  readonly maxDown?: number;
};

/** Generates a rapid series of one kind of fault, which finds bugs that a mix of faults misses. */
export function generateStorm(seed: string, options: StormOptions): FaultPlan {
  const dice = createDice(seed, 'plan:storm');
  const {
    victims,
    until,
    from = 0,
    kind = 'crash',
    gap = [100, 400],
    down = [30, 180],
    maxDown = victims.length,
  } = options;
  const plan: Fault[] = [];
  for (let at = from + dice.between(...gap), n = 1; at < until; at += dice.between(...gap), n++) {
    plan.push({
      kind,
      node: dice.pick(victims),
      id: `f${n}`,
      at: roundTo3Places(at),
      for: roundTo3Places(dice.between(...down)),
    });
  }
  return limitNodesDown(plan, maxDown);
}
