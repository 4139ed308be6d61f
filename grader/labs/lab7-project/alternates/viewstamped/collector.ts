/** A new primary during a view change. It fetches the most up-to-date log among a majority. */
import type { NodeId } from '#harness';
import { type Body, type Entry, extend, type Summary } from './messages.ts';
import type { Replica, Role } from './replica.ts';

export class Collector implements Role {
  private readonly replica: Replica;
  private readonly onStart: () => void;
  private readonly heard: Set<NodeId>;
  /** The most up-to-date log so far. It is final once a majority has reported. */
  private best: Summary & { owner: NodeId };
  private copy: readonly Entry[];

  constructor(replica: Replica, onStart: () => void) {
    const { env, lastNormal, log, commit } = replica;
    this.replica = replica;
    this.onStart = onStart;
    this.heard = new Set([env.id]);
    this.best = { owner: env.id, lastNormal, length: log.length };
    this.copy = log.slice(0, commit);
  }

  private get chosen(): boolean {
    return this.heard.size >= this.replica.majority;
  }

  tick(): void {
    if (this.replica.timedOut) return;
    this.replica.broadcast({ kind: 'Collecting' });
    if (this.chosen) this.fetchOrStart();
  }

  receive(message: Body, from: NodeId): void {
    if (message.kind === 'DoViewChange' && !this.chosen) {
      this.heard.add(from);
      if (isBetter(message.summary, this.best)) this.best = { ...message.summary, owner: from };
      if (this.chosen) this.fetchOrStart();
    }
    if (message.kind === 'NewState' && this.chosen && from === this.best.owner) {
      const copy = extend(this.copy, message.piece);
      if (copy.length === this.copy.length) return;
      this.copy = copy;
      this.replica.resetTimeout();
      this.fetchOrStart();
    }
  }

  private fetchOrStart(): void {
    const { replica, best } = this;
    const log = best.owner === replica.env.id ? replica.log : this.copy;
    if (log.length < best.length) {
      replica.send(best.owner, { kind: 'GetState', first: log.length });
      return;
    }
    replica.saveLog(log);
    this.onStart();
  }
}

function isBetter(a: Summary, b: Summary): boolean {
  return a.lastNormal === b.lastNormal ? a.length > b.length : a.lastNormal > b.lastNormal;
}
