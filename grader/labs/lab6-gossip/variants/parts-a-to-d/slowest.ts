/**
 * A correct program that is close to the time limits. With up to five replicas, writes spread
 * only by anti-entropy, which runs just often enough to cross a chain of replicas in 30 s. With
 * more replicas, delays are close to part D's limits. A session that switches replicas is refused
 * until its previous replica has begun another anti-entropy round.
 */
import type { Millis, NodeId } from '#harness';
import type {
  Change,
  Query,
  ReadAnswer,
  Token,
  WriteAnswer,
} from '../../../../../labs/lab6-gossip/types.ts';
import { GossipReplica, type Message } from '../../../../../solutions/lab6-gossip/gossip.ts';
import type { Vector, Write } from '../../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from '../../mutants/shared/start-with.ts';

type Stamp = { vector: Vector; by: number; round: number; isHome: boolean };

class Variant extends GossipReplica {
  protected override readonly repairInterval: Millis =
    this.peers.length < 5 ? 29_000 / this.peers.length : 14_300;
  /**
   * The latest known round number of each replica. A replica uses the number of pages that it has
   * saved as its own round number.
   */
  #rounds: Vector = this.vector;

  override read(query: Query, token: Token): ReadAnswer {
    const answer = super.read(query, token);
    return answer === 'not-yet' ? answer : { ...answer, token: this.#stamp(token) };
  }

  override write(change: Change, token: Token): WriteAnswer {
    return super.write(change, token) === 'not-yet' ? 'not-yet' : { token: this.#stamp(token) };
  }

  #stamp(token: Token): Stamp {
    const isHome = token === null || this.#isHome(token as Stamp);
    return { vector: this.vector, by: this.me, round: this.pageCount, isHome };
  }

  #isHome({ by, isHome }: Stamp): boolean {
    return isHome && by === this.me;
  }

  protected override canServe(token: Token): boolean {
    const stamp = token as Stamp | null;
    if (!stamp || this.#isHome(stamp)) return true;
    return (this.#rounds[stamp.by] ?? 0) > stamp.round && this.covers(stamp.vector);
  }

  protected override async repair(): Promise<void> {
    for (;;) {
      // Sleep in short steps: one long sleep that began on a slow clock would miss the deadline.
      for (let left = this.repairInterval; left > 0; left -= 500)
        await this.env.sleep(Math.min(left, 500));
      this.save([]);
      this.#rounds = this.#rounds.with(this.me, this.pageCount);
      const message = { kind: 'have', vector: this.vector, rounds: this.#rounds } as const;
      for (const peer of this.peers) this.send(peer, message);
    }
  }

  protected override receive(message: Message & { rounds?: Vector }, from: NodeId): void {
    this.#rounds = this.#rounds.map((round, i) => Math.max(round, message.rounds?.[i] ?? 0));
    super.receive(message, from);
  }

  protected override forward(news: readonly Write[]): void {
    if (this.peers.length < 5) return;
    this.env.spawn('dawdle', async () => {
      await this.env.sleep(news[0]?.origin === this.me ? 800 : 0);
      super.forward(news);
    });
  }
}

export const start = startWithReplica(Variant);
