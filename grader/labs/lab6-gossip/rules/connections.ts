import { linksCutBy, type FaultKind, type Millis, type NodeId, type TraceEvent } from '#harness';
import { SPREAD_TIME } from '../../../../labs/lab6-gossip/types.ts';
import { isDisturbance } from '../../../kit/disturbances.ts';
import type { GossipContext } from './rule-texts.ts';

/** Faults that disable some links or replicas without affecting the rest. */
const CLEAN_FAULTS: ReadonlySet<FaultKind['kind']> = new Set([
  'crash',
  'isolate',
  'halves',
  'bridge',
  'one-way',
  'ring',
]);

/** The longest path that a write must cross within SPREAD_TIME: a chain of five replicas. */
const MAX_LINKS = 4;

/** Tracks which replicas have been connected during SPREAD_TIME of calm. */
export class Connections {
  readonly #faultsInForce: GossipContext['faultsInForce'];
  /**
   * Whether each replica is running. In a shrunk run, a replica may never start. It is then left
   * out of this map, which is safe because it has no writes to spread.
   */
  readonly #isUp = new Map<NodeId, boolean>();
  readonly #groups = new Map<NodeId, readonly NodeId[]>();
  #steadySince: Millis = 0;

  constructor(faultsInForce: GossipContext['faultsInForce']) {
    this.#faultsInForce = faultsInForce;
  }

  observe(event: TraceEvent): void {
    if (event.type === 'start' || event.type === 'crash')
      this.#isUp.set(event.node, event.type === 'start');
    if (!isDisturbance(event, ['cut'])) return;
    this.#steadySince = event.at;
    this.#groups.clear();
  }

  /**
   * Returns the replicas connected to this one, including itself. The list is empty unless
   * conditions have been stable for SPREAD_TIME.
   */
  findGroup(node: NodeId, now: Millis): readonly NodeId[] {
    if (now - this.#steadySince < SPREAD_TIME) return [];
    const group = this.#groups.get(node) ?? this.#followLinks(node);
    this.#groups.set(node, group);
    return group;
  }

  areAllConnected(node: NodeId, now: Millis): boolean {
    return this.findGroup(node, now).length === this.#isUp.size;
  }

  #followLinks(node: NodeId): NodeId[] {
    const faults = this.#faultsInForce?.();
    if (!faults?.every(({ kind }) => CLEAN_FAULTS.has(kind))) return [];
    const links = faults.flatMap((fault) => linksCutBy(fault, [...this.#isUp.keys()]));
    const cuts = new Set(links.flatMap(([a, b]) => [`${a} ${b}`, `${b} ${a}`]));
    const group = new Set([node]);
    let farthest = [node];
    for (let length = 1; length <= MAX_LINKS; length++) {
      const isNext = (b: NodeId): boolean =>
        !group.has(b) && farthest.some((a) => !cuts.has(`${a} ${b}`));
      farthest = [...this.#isUp].flatMap(([b, isUp]) => (isUp && isNext(b) ? [b] : []));
      for (const b of farthest) group.add(b);
    }
    return [...group];
  }
}
