/**
 * A chain of Ben-Or decisions for one key. Each decision replaces the one before it, so a server
 * keeps only the last, and one message brings it up to date however far it is behind.
 */
import type { NodeId } from '#harness';
import type { Key } from '../../../../../labs/lab7-project/types.ts';
import { nextMove, type Stance } from './ben-or.ts';
import type { Cluster } from './cluster.ts';

/** A server's state for one key. The same value is both saved and broadcast. */
type Position = {
  /** The number of decisions so far. */
  readonly height: number;
  readonly decided: string | null;
  /** Our estimate and vote for the next decision, or null if we aren't taking part yet. */
  readonly stance: Stance | null;
};
export type Gossip = { readonly kind: 'Gossip'; readonly key: Key; readonly position: Position };

export class Chain {
  private readonly cluster: Cluster;
  private readonly key: Key;
  private position: Position;
  /** The other servers' stances for our current height and round. */
  private readonly heard = new Map<NodeId, Stance>();

  constructor(cluster: Cluster, key: Key) {
    this.cluster = cluster;
    this.key = key;
    const saved: Position | undefined = cluster.env.disk.load(`chain:${key}`);
    this.position = saved ?? { height: 0, decided: null, stance: null };
    if (saved?.stance) this.announce();
  }

  get decided(): string | null {
    return this.position.decided;
  }

  /** Does nothing if this server has already joined the next decision. */
  propose(estimate: string): void {
    if (this.position.stance) return;
    this.moveTo({ ...this.position, stance: { round: 1, estimate, vote: null } });
  }

  receive(theirs: Position, from: NodeId): void {
    const { height, stance } = theirs;
    if (height < this.position.height) {
      // The sender is behind, so send it our state, unless we're already rebroadcasting it.
      if (!this.position.stance) this.cluster.env.net.send(from, this.gossip());
      return;
    }
    if (height > this.position.height || roundOf(theirs) > roundOf(this.position)) {
      // Skip ahead. If one server can enter a round with this estimate, it is safe for any server.
      this.moveTo({ ...theirs, stance: stance && { ...stance, vote: null } });
    }
    if (stance?.round !== roundOf(this.position) || this.heard.get(from)?.vote) return;
    this.heard.set(from, stance);
    this.advance();
  }

  private advance(): void {
    while (this.position.stance) {
      const { height, stance } = this.position;
      const move = nextMove(stance, [stance, ...this.heard.values()], this.cluster.majority);
      if (!move) return;
      if ('take' in move) this.moveTo({ ...this.position, stance: move.take });
      else this.moveTo({ height: height + 1, decided: move.decide, stance: null });
    }
  }

  private moveTo(next: Position): void {
    if (next.height !== this.position.height || roundOf(next) !== roundOf(this.position)) {
      this.heard.clear();
    }
    this.position = next;
    this.cluster.env.disk.save({ [`chain:${this.key}`]: next });
    this.announce();
  }

  private announce(): void {
    const gossip = this.gossip();
    this.cluster.repeat(
      () => this.cluster.tellOthers(gossip),
      () => this.position === gossip.position && this.position.stance !== null,
    );
  }

  private gossip(): Gossip {
    return { kind: 'Gossip', key: this.key, position: this.position };
  }
}

function roundOf(position: Position): number {
  return position.stance?.round ?? 0;
}
