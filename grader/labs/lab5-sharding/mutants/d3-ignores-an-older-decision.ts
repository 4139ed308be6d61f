import { defineMutant } from '#kit/mutant';
import type { TransactionId } from '../../../../labs/lab5-sharding/types.ts';
import { LockingStore, type LockingState } from '../../../../solutions/lab5-sharding/locks.ts';
import { startWithStore } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A shard ignores a decision if it has had one for a later transaction of the same clerk.',
  killers: ['5d-dead-client'],
  rule: 'transactions-succeed',
});

class Mutant extends LockingStore {
  override decide(state: LockingState, id: TransactionId, commit: boolean): LockingState {
    return this.isDecided(state, id) ? state : super.decide(state, id, commit);
  }
}

export const start = startWithStore(Mutant);
