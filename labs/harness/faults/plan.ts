import type { Millis, NodeId } from '../env.ts';
import { matchesDatagram, type DatagramFilter } from './interventions.ts';
import type { LinkDials } from '../data/datagram.ts';
import type { TraceEvent } from '../world/trace.ts';

/** A fault to inject. Faults are plain data, so plans can be saved, shrunk and replayed. */
export type FaultKind =
  /** The node crashes, and restarts when the fault ends. */
  | { readonly kind: 'crash'; readonly node: NodeId }
  /** The node freezes, and resumes when the fault ends. */
  | { readonly kind: 'pause'; readonly node: NodeId }
  /** The node is partitioned from all other nodes. */
  | { readonly kind: 'isolate'; readonly node: NodeId }
  /** The two groups are partitioned from each other. */
  | { readonly kind: 'halves'; readonly groups: readonly [readonly NodeId[], readonly NodeId[]] }
  /** The two groups are partitioned from each other, but both can reach `node`. */
  | {
      readonly kind: 'bridge';
      readonly node: NodeId;
      readonly groups: readonly [readonly NodeId[], readonly NodeId[]];
    }
  /** Messages are dropped in one direction only. */
  | { readonly kind: 'one-way'; readonly from: readonly NodeId[]; readonly to: readonly NodeId[] }
  /** Each node reaches only its nearest neighbors on a ring, so each sees a different majority. */
  | { readonly kind: 'ring'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'slow-disk'; readonly node: NodeId; readonly factor: number }
  | { readonly kind: 'slow-node'; readonly node: NodeId; readonly factor: number }
  /** The node's clock runs at `rate` times the normal speed. */
  | { readonly kind: 'skew'; readonly node: NodeId; readonly rate: number }
  /** The node's timers fire early, one after another, until the node sends a message. */
  | { readonly kind: 'timeout'; readonly node: NodeId }
  /** Matching datagrams are dropped. */
  | { readonly kind: 'block'; readonly match: Omit<DatagramFilter, 'where'> }
  /** One datagram is delayed. `number` is its 0-based index on the link. */
  | {
      readonly kind: 'delay';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly number: number;
      readonly by: Millis;
    }
  /** Changes the settings of all links that don't have their own. */
  | { readonly kind: 'dials'; readonly dials: Partial<LinkDials> };

/** Starts a fault at the `nth` matching event, with an optional delay (`after`). */
export type Trigger = {
  readonly event: 'send' | 'deliver' | 'save' | 'durable' | 'start' | 'invoke' | 'return';
  readonly node?: NodeId;
  /** Filters sends and deliveries (`number` applies only to sends), or calls by `method`. */
  readonly match?: Omit<DatagramFilter, 'where' | 'skip' | 'times'>;
  /** Counts from 1. */
  readonly nth: number;
  readonly after?: Millis;
};

/** A fault that starts at a time (`at`) or on a trigger (`when`). Its ID survives shrinking. */
export type Fault = FaultKind & { readonly id: string; readonly for: Millis } & (
    | { readonly at: Millis; readonly when?: never }
    | { readonly when: Trigger; readonly at?: never }
  );

export type FaultPlan = readonly Fault[];

/** The nodes that a fault affects, as recorded in the trace. */
export function affectedNodes(fault: FaultKind): readonly NodeId[] {
  switch (fault.kind) {
    case 'halves':
    case 'bridge':
      return fault.groups.flat();
    case 'one-way':
      return [...fault.from, ...fault.to];
    case 'ring':
      return fault.nodes;
    case 'delay':
      return [fault.from, fault.to];
    case 'block':
    case 'dials':
      return [];
    default:
      return [fault.node];
  }
}

const describeGroups = ([a, b]: readonly [readonly NodeId[], readonly NodeId[]]): string =>
  `${a.join(' ')} from ${b.join(' ')}`;

/** A short description of a fault, for timelines. */
export function describeFault(fault: FaultKind): string {
  switch (fault.kind) {
    case 'halves':
      return `cut ${describeGroups(fault.groups)}`;
    case 'bridge':
      return `cut ${describeGroups(fault.groups)}, both see ${fault.node}`;
    case 'one-way':
      return `cut ${fault.from.join(' ')} → ${fault.to.join(' ')}`;
    case 'ring':
      return `majorities ring of ${fault.nodes.join(' ')}`;
    case 'slow-disk':
      return `disk of ${fault.node} ${fault.factor}× slower`;
    case 'slow-node':
      return `${fault.node} ${fault.factor}× slower`;
    case 'skew':
      return `clock of ${fault.node} at rate ${fault.rate}`;
    case 'timeout':
      return `timer of ${fault.node} fires early`;
    case 'block':
      return `block ${[fault.match.kind, fault.match.method].filter(Boolean).join(' ') || 'all'}`;
    case 'delay':
      return `${fault.from} → ${fault.to} #${fault.number} ${Number(fault.by.toFixed(3))} ms late`;
    case 'dials':
      return `dials ${Object.keys(fault.dials).join(', ')}`;
    default:
      return `${fault.kind} ${fault.node}`;
  }
}

/** Lists the directed links among `nodes` that a fault blocks. */
export function linksCutBy(
  fault: FaultKind,
  nodes: readonly NodeId[],
): readonly (readonly [NodeId, NodeId])[] {
  const bothWays = (a: readonly NodeId[], b: readonly NodeId[]) =>
    a.flatMap((x) => b.flatMap((y) => [[x, y] as const, [y, x] as const]));
  switch (fault.kind) {
    case 'isolate':
      return nodes.flatMap((node) => (node === fault.node ? [] : bothWays([fault.node], [node])));
    case 'halves':
    case 'bridge':
      return bothWays(fault.groups[0], fault.groups[1]);
    case 'one-way':
      return fault.from.flatMap((a) => fault.to.map((b) => [a, b] as const));
    case 'ring':
      return fault.nodes.flatMap((a, i) =>
        fault.nodes.flatMap((b, j) =>
          canSeeEachOther(i, j, fault.nodes.length) ? [] : [[a, b] as const],
        ),
      );
    default:
      return [];
  }
}

/**
 * Whether positions `i` and `j` on a ring of `n` nodes are connected. Each node reaches about n/4
 * neighbors on each side, which makes a majority. With three nodes that would connect them all, so
 * the first and last are disconnected instead. With two nodes, nothing is blocked.
 */
function canSeeEachOther(i: number, j: number, n: number): boolean {
  const distance = Math.abs(i - j);
  if (n === 3) return distance < 2;
  return Math.min(distance, n - distance) <= Math.ceil(Math.floor(n / 2) / 2);
}

/** Whether an event counts toward a trigger's `nth`. */
export function matchesTrigger(trigger: Trigger, event: TraceEvent): boolean {
  if (event.type !== trigger.event) return false;
  if (trigger.node !== undefined && event.node !== trigger.node) return false;
  if (!trigger.match) return true;
  if (event.type === 'send') {
    const { number = event.number } = trigger.match;
    return (
      number === event.number && matchesDatagram(trigger.match, event.node, event.to, event.message)
    );
  }
  if (event.type === 'deliver')
    return matchesDatagram(trigger.match, event.from, event.node, event.message);
  if (event.type === 'invoke' || event.type === 'return')
    return trigger.match.method === event.method;
  return true;
}
