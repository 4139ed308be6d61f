/**
 * The rules never interpret messages, saves or tokens, so they can't know exactly which writes a
 * replica has. Instead, they track the writes that it may have (the upper bound) and must have (the
 * lower bound), and reject an answer only if no set of writes in between would produce it.
 */
import type { Millis, NodeId, TraceEvent } from '#harness';
import { SPREAD_TIME } from '../../../../labs/lab6-gossip/types.ts';
import type { Call, Obligation, Fact, VersionVector, Write } from './calls.ts';
import type { Connections } from './connections.ts';

const EMPTY_VECTOR: VersionVector = new Map();

/** Merges two version vectors. Avoids a copy in the common case where `theirs` adds nothing. */
function join(mine: VersionVector, theirs: VersionVector): VersionVector {
  if (mine === theirs) return mine;
  let joined: Map<NodeId, number> | undefined;
  theirs.forEach((count, node) => {
    if (count > (mine.get(node) ?? 0)) (joined ??= new Map(mine)).set(node, count);
  });
  return joined ?? mine;
}

export class Bounds {
  readonly #connections: Connections;
  readonly #heard = new Map<NodeId, VersionVector>();
  /** The sender's version vector at the time of sending, by message ID. */
  readonly #carried = new Map<number, VersionVector>();
  readonly #crashedAt = new Map<NodeId, Millis>();

  constructor(connections: Connections) {
    this.#connections = connections;
  }

  observe(event: TraceEvent): void {
    if (event.type === 'send') this.#carried.set(event.id, this.heardBy(event.node));
    else if (event.type === 'deliver') this.hear(event.node, this.#carried.get(event.id));
    else if (event.type === 'crash') this.#crashedAt.set(event.node, event.at);
  }

  // ---- Upper bound: the writes that messages or tokens could have carried to a replica ----

  heardBy(node: NodeId): VersionVector {
    return this.#heard.get(node) ?? EMPTY_VECTOR;
  }

  hear(node: NodeId, heard: VersionVector = EMPTY_VECTOR): void {
    this.#heard.set(node, join(this.heardBy(node), heard));
  }

  /** Records a new write on this replica, and returns its sequence number. */
  countWrite(node: NodeId): number {
    const number = (this.heardBy(node).get(node) ?? 0) + 1;
    this.hear(node, new Map([[node, number]]));
    return number;
  }

  mayHave({ node }: Call, { call, number }: Write): boolean {
    return call.outcome !== 'not-yet' && (this.heardBy(node).get(call.node) ?? 0) >= number;
  }

  // ---- Lower bound: the writes that a replica must have, given earlier answers ----

  prove(fact: Fact, call: Call): void {
    const proofs = fact.get(call.node);
    if (proofs) proofs.last = call;
    else fact.set(call.node, { first: call, last: call });
  }

  /** Returns the reason why `call` is required to see `fact`, or undefined if it isn't required. */
  findObligation(fact: Fact, call: Call): Obligation | undefined {
    const own = fact.get(call.node);
    if (own) return { kind: 'own', call: own.last };
    for (const node of this.#connections.findGroup(call.node, call.begunAt)) {
      const other = fact.get(node)?.first;
      if (other && other.at <= call.begunAt - SPREAD_TIME) return { kind: 'spread', call: other };
    }
    return call.session?.obligations.get(fact);
  }

  /** Returns an extra sentence that helps explain a violation, or '' if there is nothing to add. */
  suggestCause(obligation: Obligation, call: Call, write: Write): string {
    const { node } = call;
    const hasRestarted = (this.#crashedAt.get(node) ?? -1) >= obligation.call.at;
    if (obligation.kind === 'own') return hasRestarted ? ` ${node} has restarted since then.` : '';
    if (obligation.kind !== 'spread') return ` ${node} could have returned not-yet instead.`;
    return this.mayHave(call, write)
      ? ''
      : ` No later message from ${write.call.node} has reached ${node}, even indirectly.`;
  }
}
