/**
 * Handles store calls. For each key, a server broadcasts one batch of calls at a time. Every server
 * includes all the batches that it knows of in its proposal, so no server starves.
 */
import type { NodeId } from '#harness';
import type { Key, Value } from '../../../../../labs/lab7-project/types.ts';
import { Chain, type Gossip } from './chain.ts';
import type { Cluster } from './cluster.ts';
import { apply, type Batch, extend, type Ledger, type Operation, parseLedger } from './ledger.ts';

/** The batch size limit in JSON characters. Even at three bytes each, it fits in a datagram. */
const MAX_BATCH = 20_000;

type Offer = { readonly kind: 'Offer'; readonly key: Key; readonly batch: Batch };
type Call = { readonly operation: Operation; readonly resolve: (before: Value) => void };

/** Returns a function that executes an operation and resolves with the key's previous value. */
export function createSubmit(cluster: Cluster): (key: Key, operation: Operation) => Promise<Value> {
  const replicas = new Map<Key, Replica>();
  const replicaOf = (key: Key): Replica => {
    const replica = replicas.get(key) ?? new Replica(cluster, key);
    replicas.set(key, replica);
    return replica;
  };
  cluster.env.net.receive((datagram, from) => {
    const message = datagram as Offer | Gossip;
    replicaOf(message.key).receive(message, from);
  });
  return (key, operation) =>
    new Promise((resolve) => replicaOf(key).submit({ operation, resolve }));
}

/** This server's replica of a single key. */
class Replica {
  private readonly cluster: Cluster;
  private readonly key: Key;
  private readonly chain: Chain;
  /** The latest batch of each server. */
  private readonly batches = new Map<NodeId, Batch>();
  private readonly waiting: Call[] = [];
  private offered: { readonly number: number; readonly calls: readonly Call[] } | null = null;

  constructor(cluster: Cluster, key: Key) {
    this.cluster = cluster;
    this.key = key;
    this.chain = new Chain(cluster, key);
  }

  submit(call: Call): void {
    this.waiting.push(call);
    this.proceed();
  }

  receive(message: Offer | Gossip, from: NodeId): void {
    if (message.kind === 'Gossip') this.chain.receive(message.position, from);
    else if (message.batch.number > (this.batches.get(from)?.number ?? 0)) {
      this.batches.set(from, message.batch);
    }
    this.proceed();
  }

  private proceed(): void {
    const ledger = parseLedger(this.chain.decided);
    this.answer(ledger);
    if (!this.offered && this.waiting.length > 0) this.offer();
    const batches = this.cluster.servers.map((server) => this.batches.get(server));
    const next = extend(ledger, batches);
    if (next) this.chain.propose(JSON.stringify(next));
  }

  private answer(ledger: Ledger): void {
    const receipt = ledger.receipts[this.cluster.servers.indexOf(this.cluster.env.id)];
    if (!this.offered || receipt?.number !== this.offered.number) return;
    let held = receipt.before;
    for (const { operation, resolve } of this.offered.calls) {
      resolve(held);
      held = apply(held, operation);
    }
    this.offered = null;
  }

  private offer(): void {
    let size = 0;
    const fitting = this.waiting.filter(({ operation }) => {
      size += JSON.stringify(operation).length + 1;
      return size <= MAX_BATCH;
    });
    const calls = this.waiting.splice(0, fitting.length);
    const number = this.cluster.drawNumber();
    const batch = { number, operations: calls.map((call) => call.operation) };
    this.offered = { number, calls };
    this.batches.set(this.cluster.env.id, batch);
    this.cluster.repeat(
      () => this.cluster.tellOthers({ kind: 'Offer', key: this.key, batch } satisfies Offer),
      () => this.offered?.number === number,
    );
  }
}
