/**
 * A register with reads in one and a half round trips, based on Oh-RAM (Hadjistasi, Nicolaou and
 * Schwarzmann). In a sweep, each server relays its entry to all, and reports to the origin once it
 * has heard from a majority. The result is the *oldest* entry among a majority of reports. A
 * majority holds that entry or a newer one, so no later sweep can return an older one.
 */
import type { NodeId } from '#harness';
import type { Key, Text, Value } from '../../../../../labs/lab7-project/types.ts';
import type { Cluster } from './cluster.ts';

type Entry = { readonly version: number; readonly writer: NodeId; readonly value: Value };
type Message = {
  readonly kind: 'Ask' | 'Relay' | 'Report';
  readonly origin: NodeId;
  readonly sweep: number;
  readonly key: Key;
  readonly entry: Entry;
};
type Sweep = { readonly reports: Map<NodeId, Entry>; readonly resolve: (entry: Entry) => void };

const UNWRITTEN: Entry = { version: 0, writer: '', value: null };

function isOlder(a: Entry, b: Entry): boolean {
  return a.version === b.version ? a.writer < b.writer : a.version < b.version;
}

export class RelayRegister {
  private readonly cluster: Cluster;
  /** The sweeps that this server has started and not yet finished. */
  private readonly sweeps = new Map<number, Sweep>();
  /** For each sweep from any origin, the servers whose relays we have received. */
  private readonly relayers = new Map<string, Set<NodeId>>();

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    cluster.env.net.receive((message, from) => this.receive(message as Message, from));
  }

  async get(key: Key): Promise<Value> {
    return (await this.sweep(key)).value;
  }

  /** The first sweep brings this server up to date, and the second spreads the new entry. */
  async put(key: Key, value: Text): Promise<void> {
    await this.sweep(key);
    this.keep(key, { version: this.held(key).version + 1, writer: this.cluster.env.id, value });
    await this.sweep(key);
  }

  private held(key: Key): Entry {
    return this.cluster.env.disk.load(`entry:${key}`) ?? UNWRITTEN;
  }

  private keep(key: Key, entry: Entry): void {
    if (isOlder(this.held(key), entry)) this.cluster.env.disk.save({ [`entry:${key}`]: entry });
  }

  private sweep(key: Key): Promise<Entry> {
    const { cluster } = this;
    const sweep = cluster.drawNumber();
    const ask: Message = { kind: 'Ask', origin: cluster.env.id, sweep, key, entry: this.held(key) };
    return new Promise((resolve) => {
      this.sweeps.set(sweep, { reports: new Map(), resolve });
      cluster.repeat(
        () => cluster.tellAll(ask),
        () => this.sweeps.has(sweep),
      );
    });
  }

  private receive(message: Message, from: NodeId): void {
    this.keep(message.key, message.entry);
    if (message.kind === 'Report') return this.onReport(message, from);
    const { cluster } = this;
    const name = `${message.origin}/${message.sweep}`;
    const relayers = this.relayers.get(name) ?? new Set<NodeId>();
    this.relayers.set(name, relayers);
    const current = { ...message, entry: this.held(message.key) };
    if (message.kind === 'Ask') cluster.tellAll({ ...current, kind: 'Relay' });
    else if (relayers.size < cluster.majority) relayers.add(from);
    else return;
    if (relayers.size === cluster.majority) {
      cluster.env.net.send(message.origin, { ...current, kind: 'Report' });
    }
  }

  private onReport({ sweep, entry }: Message, from: NodeId): void {
    const open = this.sweeps.get(sweep);
    if (!open) return;
    open.reports.set(from, entry);
    if (open.reports.size < this.cluster.majority) return;
    this.sweeps.delete(sweep);
    open.resolve([...open.reports.values()].reduce((a, b) => (isOlder(b, a) ? b : a)));
  }
}
