/** A backup offers its log during a view change, and then replicates the primary's log. */
import { type Body, type Entry, extend, pieceOf } from './messages.ts';
import type { Replica, Role } from './replica.ts';

export class Backup implements Role {
  private readonly replica: Replica;
  /** The part of the primary's log received so far. We keep our old log until this is complete. */
  private copy: readonly Entry[];

  constructor(replica: Replica) {
    this.replica = replica;
    this.copy = replica.normal ? replica.log : replica.log.slice(0, replica.commit);
  }

  tick(): void {
    const { normal, primary, lastNormal, log } = this.replica;
    if (normal) return;
    const summary = { lastNormal, length: log.length };
    this.replica.send(primary, { kind: 'DoViewChange', summary });
  }

  receive(message: Body): void {
    const { replica } = this;
    if (message.kind === 'Collecting') replica.resetTimeout();
    if (message.kind === 'Prepare') this.prepare(message);
    if (message.kind === 'GetState') {
      const piece = pieceOf(replica.log, message.first);
      replica.send(replica.primary, { kind: 'NewState', piece });
    }
  }

  private prepare({ piece, length, commit }: Extract<Body, { kind: 'Prepare' }>): void {
    const { replica } = this;
    replica.resetTimeout();
    this.copy = extend(this.copy, piece);
    const received = this.copy.length;
    if (replica.normal ? received > replica.log.length : received >= length) {
      replica.saveLog(this.copy);
    }
    if (replica.normal) replica.commitUpTo(commit);
    replica.send(replica.primary, { kind: 'PrepareOk', received, normal: replica.normal });
  }
}
