/**
 * A correct program that sends as much as part D's budgets allow. With up to five replicas, it
 * floods each write and polls each peer ten times a second. In such clusters its tokens carry
 * recent writes, so it rarely has to refuse a session, and it saves on every read, so a crash can
 * come between the grader's read and the write that follows.
 */
import type { Millis, NodeId } from '#harness';
import {
  MAX_TOKEN,
  type Change,
  type Query,
  type ReadAnswer,
  type Token,
  type WriteAnswer,
} from '../../../../../labs/lab6-gossip/types.ts';
import { GossipReplica } from '../../../../../solutions/lab6-gossip/gossip.ts';
import type { Vector, Write } from '../../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from '../../mutants/shared/start-with.ts';

type FullToken = { vector: Vector; writes: readonly Write[] };

class Variant extends GossipReplica {
  readonly #isSmall = this.peers.length < 5;
  protected override readonly batchDelay: Millis = this.#isSmall ? 0 : 80;
  protected override readonly repairInterval: Millis = this.#isSmall
    ? 100 / this.peers.length
    : 135;

  override read(query: Query, token: Token): ReadAnswer {
    if (this.#isSmall) this.save([]);
    const answer = super.read(query, token);
    return answer === 'not-yet' ? answer : { ...answer, token: this.#fillToken() };
  }

  override write(change: Change, token: Token): WriteAnswer {
    return super.write(change, token) === 'not-yet' ? 'not-yet' : { token: this.#fillToken() };
  }

  #fillToken(count = this.#isSmall ? 8 : 0): FullToken {
    const token = { vector: this.vector, writes: count > 0 ? this.log.slice(-count) : [] };
    const maxBytes = JSON.stringify(token).replaceAll(/[^ -~]/g, '123').length;
    return maxBytes <= MAX_TOKEN ? token : this.#fillToken(count - 1);
  }

  protected override canServe(token: Token): boolean {
    const { vector = [], writes = [] } = (token ?? {}) as Partial<FullToken>;
    this.accept(writes);
    return this.covers(vector);
  }

  protected override isOnRoute(write: Write, peer: NodeId): boolean {
    return this.#isSmall || super.isOnRoute(write, peer);
  }
}

export const start = startWithReplica(Variant);
