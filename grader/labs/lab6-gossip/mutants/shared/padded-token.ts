import type { Plain } from '#harness';
import type {
  Change,
  Query,
  ReadAnswer,
  Token,
  WriteAnswer,
} from '../../../../../labs/lab6-gossip/types.ts';
import { GossipReplica } from '../../../../../solutions/lab6-gossip/gossip.ts';
import type { Vector } from '../../../../../solutions/lab6-gossip/merge.ts';

/** A replica whose tokens hold something else besides the version vector. */
export class PaddedTokenReplica extends GossipReplica {
  protected findExtra(): Plain {
    return null;
  }

  override read(query: Query, token: Token): ReadAnswer {
    const answer = super.read(query, token);
    return answer === 'not-yet' ? answer : { ...answer, token: [answer.token, this.findExtra()] };
  }

  override write(change: Change, token: Token): WriteAnswer {
    const answer = super.write(change, token);
    return answer === 'not-yet' ? answer : { token: [answer.token, this.findExtra()] };
  }

  protected override canServe(token: Token): boolean {
    return token === null || this.covers((token as readonly [Vector, Plain])[0]);
  }
}
