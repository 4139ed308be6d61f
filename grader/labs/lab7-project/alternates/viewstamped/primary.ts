/** The primary in normal operation. It orders calls and commits them once a majority saves them. */
import type { NodeId } from '#harness';
import { type Body, type Entry, pieceOf } from './messages.ts';
import type { Replica, Role } from './replica.ts';

export class Primary implements Role {
  private readonly replica: Replica;
  /** For each backup, the next index to send and the number of entries saved in this view. */
  private readonly backups = new Map<NodeId, { next: number; saved: number }>();
  /** The backups that have replied since the timeout was last reset. */
  private readonly heard = new Set<NodeId>();

  constructor(replica: Replica) {
    this.replica = replica;
    for (const id of replica.others) this.backups.set(id, { next: replica.log.length, saved: 0 });
  }

  tick(): void {
    this.prepare();
  }

  receive(message: Body, from: NodeId): void {
    if (message.kind === 'Request') this.append(message.entries);
    if (message.kind === 'PrepareOk') this.acknowledge(message, from);
  }

  /** A primary that has lost its majority stops sending, so that the backups replace it. */
  private prepare(): void {
    const { log, commit, timedOut } = this.replica;
    if (timedOut) return;
    for (const [id, { next }] of this.backups) {
      const piece = pieceOf(log, next);
      this.replica.send(id, { kind: 'Prepare', piece, length: log.length, commit });
    }
  }

  private append(entries: readonly Entry[]): void {
    const { log } = this.replica;
    const fresh = entries.filter((entry) => !log.some(({ id }) => id === entry.id));
    if (fresh.length === 0) return;
    this.replica.saveLog([...log, ...fresh]);
    this.prepare();
  }

  private acknowledge(reply: Extract<Body, { kind: 'PrepareOk' }>, from: NodeId): void {
    const { replica } = this;
    const backup = this.backups.get(from);
    if (backup === undefined) return;
    if (reply.normal) backup.saved = Math.max(backup.saved, reply.received);
    backup.next = Math.max(backup.saved, reply.received);

    this.heard.add(from);
    if (this.heard.size + 1 >= replica.majority) {
      this.heard.clear();
      replica.resetTimeout();
    }

    const lengths = [replica.log.length, ...[...this.backups.values()].map(({ saved }) => saved)];
    const commit = lengths.toSorted((a, b) => b - a)[replica.majority - 1] ?? 0;
    if (commit <= replica.commit) return;
    replica.commitUpTo(commit);
    this.prepare();
  }
}
