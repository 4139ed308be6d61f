/**
 * The rules never read a message, a save or a token, so they cannot know which writes a replica
 * has. They keep two bounds instead, and refuse only an answer that nothing between them explains.
 */
import type { Millis, NodeId, TraceEvent } from '#harness';
import { SPREAD_TIME } from '../../../../labs/lab6-gossip/types.ts';
import type { Call, Duty, Fact, Heard, Write } from './calls.ts';
import type { Connections } from './connections.ts';

const NOTHING_HEARD: Heard = new Map();

/** Returns the first if the second adds nothing to it, as most messages do not. */
function join(mine: Heard, theirs: Heard): Heard {
  if (mine === theirs) return mine;
  let joined: Map<NodeId, number> | undefined;
  theirs.forEach((count, node) => {
    if (count > (mine.get(node) ?? 0)) (joined ??= new Map(mine)).set(node, count);
  });
  return joined ?? mine;
}

export class Bounds {
  readonly #connections: Connections;
  readonly #heard = new Map<NodeId, Heard>();
  /** What the sender had heard, by the id of the message. */
  readonly #carried = new Map<number, Heard>();
  readonly #crashedAt = new Map<NodeId, Millis>();

  constructor(connections: Connections) {
    this.#connections = connections;
  }

  observe(event: TraceEvent): void {
    if (event.type === 'send') this.#carried.set(event.id, this.heardBy(event.node));
    else if (event.type === 'deliver') this.hear(event.node, this.#carried.get(event.id));
    else if (event.type === 'crash') this.#crashedAt.set(event.node, event.at);
  }

  // ---- The upper bound: a chain of messages or tokens leads from a write to the replica ----

  heardBy(node: NodeId): Heard {
    return this.#heard.get(node) ?? NOTHING_HEARD;
  }

  hear(node: NodeId, heard: Heard = NOTHING_HEARD): void {
    this.#heard.set(node, join(this.heardBy(node), heard));
  }

  /** Returns the number of a new write of this replica. */
  countWrite(node: NodeId): number {
    const number = (this.heardBy(node).get(node) ?? 0) + 1;
    this.hear(node, new Map([[node, number]]));
    return number;
  }

  mayHave({ node }: Call, { call, number }: Write): boolean {
    return call.outcome !== 'not-yet' && (this.heardBy(node).get(call.node) ?? 0) >= number;
  }

  // ---- The lower bound: an answer has proved a fact, here or somewhere that counts here ----

  prove(fact: Fact, call: Call): void {
    const proofs = fact.get(call.node);
    if (proofs) proofs.last = call;
    else fact.set(call.node, { first: call, last: call });
  }

  /** Undefined if the answer to this call may ignore the fact. */
  findDuty(fact: Fact, call: Call): Duty | undefined {
    const own = fact.get(call.node);
    if (own) return { kind: 'own', call: own.last };
    for (const node of this.#connections.findGroup(call.node, call.begunAt)) {
      const other = fact.get(node)?.first;
      if (other && other.at <= call.begunAt - SPREAD_TIME) return { kind: 'spread', call: other };
    }
    return call.session?.duties.get(fact);
  }

  /** Returns a sentence with a fact that helps to explain a broken duty, or ''. */
  suggestCause(duty: Duty, call: Call, write: Write): string {
    const { node } = call;
    const hasRestarted = (this.#crashedAt.get(node) ?? -1) >= duty.call.at;
    if (duty.kind === 'own') return hasRestarted ? ` ${node} has restarted since then.` : '';
    if (duty.kind !== 'spread') return ` ${node} could have returned not-yet instead.`;
    return this.mayHave(call, write)
      ? ''
      : ` No later message from ${write.call.node} has reached ${node}, even indirectly.`;
  }
}
