import { defineMutant } from '#kit/mutant';
import type {
  Change,
  Query,
  ReadAnswer,
  Token,
  WriteAnswer,
} from '../../../../labs/lab6-gossip/types.ts';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { idOf, type WriteId } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A token lists every write that the replica has.',
  killers: ['6c-stays-home'],
  rule: 'within-budget',
});

class Mutant extends GossipReplica {
  override read(query: Query, token: Token): ReadAnswer {
    const answer = super.read(query, token);
    return answer === 'not-yet' ? answer : { ...answer, token: this.log.map(idOf) };
  }

  override write(change: Change, token: Token): WriteAnswer {
    const answer = super.write(change, token);
    return answer === 'not-yet' ? answer : { token: this.log.map(idOf) };
  }

  protected override canServe(token: Token): boolean {
    const ids = new Set(this.log.map(idOf));
    return token === null || (token as readonly WriteId[]).every((id) => ids.has(id));
  }
}

export const start = startWithReplica(Mutant);
