/**
 * A token is the smallest version vector that covers its session's own writes and the writes that
 * the session has read.
 */
import type {
  Change,
  Query,
  ReadAnswer,
  Token,
  WriteAnswer,
} from '../../../../../labs/lab6-gossip/types.ts';
import { GossipReplica } from '../../../../../solutions/lab6-gossip/gossip.ts';
import type { Vector, Write } from '../../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from '../../mutants/shared/start-with.ts';

class Variant extends GossipReplica {
  override read(query: Query, token: Token): ReadAnswer {
    const answer = super.read(query, token);
    const writes = this.log.filter(({ change }) => change.key === query.key);
    return answer === 'not-yet' ? answer : { ...answer, token: this.#widen(token, writes) };
  }

  override write(change: Change, token: Token): WriteAnswer {
    const answer = super.write(change, token);
    return answer === 'not-yet' ? answer : { token: this.#widen(token, this.log.slice(-1)) };
  }

  #widen(token: Token, writes: readonly Write[]): Vector {
    const vector = [...((token as Vector | null) ?? this.replicas.map(() => 0))];
    for (const { origin, number } of writes) vector[origin] = Math.max(number, vector[origin] ?? 0);
    return vector;
  }
}

export const start = startWithReplica(Variant);
