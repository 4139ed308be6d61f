/** Part D right after part A: there are only adds to carts, with no tokens and no causal order. */
import { todo } from '#harness';
import type {
  Change,
  Query,
  ReadAnswer,
  WriteAnswer,
} from '../../../../../labs/lab6-gossip/types.ts';
import { GossipReplica } from '../../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from '../../mutants/shared/start-with.ts';

class Variant extends GossipReplica {
  override read(query: Query): ReadAnswer {
    return query.type === 'cart' ? { found: this.copy.find(query), token: null } : todo('B1');
  }

  override write(change: Change): WriteAnswer {
    if (change.kind !== 'add') return todo('B1');
    super.write(change, null);
    return { token: null };
  }

  protected override isReady({ origin, number }: Write): boolean {
    return number === this.countOf(origin) + 1;
  }
}

export const start = startWithReplica(Variant);
